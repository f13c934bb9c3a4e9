@echo off
rem The key-value store's program on Windows: builds it when a source has changed, then runs it. See docs\internals\build.md.
rem
rem   JAVA_HOME      which Java to use, 25 or later; otherwise the one on PATH
rem   KV_JAVA_OPTS   further options for it, such as -Xmx2g
rem
rem Each build gets a directory in cli\target\windows, because the jar of a running program cannot be replaced.
setlocal DisableDelayedExpansion

rem Java would lose letters outside the code page in arguments, but not in a variable. No quotes here: they would unquote those in it.
set KV_ARGUMENTS=%*
set "kv_home=%~dp0."
set "kv_builds=%~dp0cli\target\windows"
set "kv_options=%~dp0cli\src\main\resources\kvstore\jvm"
rem The program ends with this status if a source has changed.
set kv_outdated=1801874019

rem Java rejects two collectors instead of using the last one, so the user's choice turns the default off.
set kv_given=_ %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %KV_JAVA_OPTS%
set "kv_given=%kv_given:"=%"
set "kv_collector="
if not "%kv_given:+UseSerialGC=%"=="%kv_given%" set kv_collector=-XX:+UseSerialGC
if not "%kv_given:+UseParallelGC=%"=="%kv_given%" set kv_collector=-XX:+UseParallelGC
if not "%kv_given:+UseG1GC=%"=="%kv_given%" set kv_collector=-XX:+UseG1GC
if not "%kv_given:+UseZGC=%"=="%kv_given%" set kv_collector=-XX:+UseZGC
if not "%kv_given:+UseShenandoahGC=%"=="%kv_given%" set kv_collector=-XX:+UseShenandoahGC
if defined kv_collector set kv_collector=-XX:-UseSerialGC -XX:-UseG1GC %kv_collector%

rem A server gets other JVM options. The arguments are searched without their quotes, which would expose special characters, and only at
rem their beginning, because the length of a line is limited.
set kv_mode="@%kv_options%\command.options"
if not defined KV_ARGUMENTS goto find_java
set "kv_words=%KV_ARGUMENTS:"=%"
set "kv_words= %kv_words% "
set "kv_words=%kv_words:~0,2000%"
set kv_server="@%kv_options%\server.options" "@%kv_options%\windows.options"
set "kv_rest=%kv_words: serve =_%"
set "kv_rest=%kv_rest: follow =_%"
if not "%kv_rest%"=="%kv_words%" set kv_mode=%kv_server%
set "kv_rest=%kv_words: node =_%"
if not "%kv_rest%"=="%kv_words%" set kv_mode=%kv_server% "@%kv_options%\node.options"

:find_java
set "kv_java=%JAVA_HOME%\bin\java.exe"
if defined JAVA_HOME goto check_java
set "kv_java="
for %%j in (java.exe) do set "kv_java=%%~$PATH:j"
:check_java
if not exist "%kv_java%" goto no_java

rem An older Java would reject the options with status 1, which means "not found". The release file saves starting a process.
set "kv_found="
for %%j in ("%kv_java%") do set "kv_release=%%~dpj..\release"
if exist "%kv_release%" for /f "usebackq tokens=1,2 delims==" %%a in ("%kv_release%") do if "%%a"=="JAVA_VERSION" set "kv_found=%%~b"
if not defined kv_found for /f "tokens=2,4" %%a in ('call "%kv_java%" -fullversion 2^>^&1') do if "%%a"=="full" set "kv_found=%%~b"
if not defined kv_found goto no_java
set "kv_major=%kv_found:-=.%"
for /f "delims=." %%v in ("%kv_major:+=.%") do set "kv_major=%%v"
if %kv_major% lss 25 goto old_java

set "kv_build="
if exist "%kv_builds%\current" set /p kv_build=<"%kv_builds%\current"
if not exist "%kv_builds%\%kv_build%\kv.jar" goto build
set "kv_stamp=%kv_builds%\%kv_build%\stamp"
call :run
if not "%kv_status%"=="%kv_outdated%" exit /b %kv_status%

:build
set "kv_build=build-%RANDOM%%RANDOM%"
set "kv_run=%kv_builds%\%kv_build%"
mkdir "%kv_run%" 2>nul
if not exist "%kv_run%" goto read_only
echo building>"%kv_run%\stamp"
pushd "%kv_home%"
call :find_maven
set kv_tool=packages\program\src\main\java\kvstore\build\launch\Build.java
"%kv_java%" -XX:TieredStopAtLevel=1 %kv_tool% . cli\target\windows\%kv_build% cmd /c %kv_command% 1>&2 <nul
set kv_status=%errorlevel%
popd
if not "%kv_status%"=="0" exit /b 70
>"%kv_builds%\current" echo %kv_build%
rem Windows does not rename a directory with an open file. So earlier builds stay as long as they run.
for /d %%d in ("%kv_builds%\build-*") do if not "%%~nxd"=="%kv_build%" move "%%d" "%kv_builds%\unused" >nul 2>nul && rmdir /s /q "%kv_builds%\unused"
set "kv_stamp="
call :run
exit /b %kv_status%

rem Selects the Maven on PATH if the root POM accepts its version, and otherwise the wrapper.
:find_maven
set kv_command=mvn.cmd
if exist mvnw.cmd set "kv_command=.\mvnw.cmd"
set "kv_maven="
for %%m in (mvn.cmd) do set "kv_maven=%%~$PATH:m"
if not exist "%kv_maven%" exit /b 0
call mvn.cmd -B -v >cli\target\windows\maven.log 2>nul <nul
set kv_version=0
for /f "tokens=2-5 delims=.- " %%a in (cli\target\windows\maven.log) do if "%%a"=="Maven" if "%%b"=="3" set /a kv_version=%%c*100+%%d
if %kv_version% geq 1000 set kv_command=mvn.cmd
exit /b 0

:run
rem Windows Terminal and Visual Studio Code show emoji; the old console does not. All show UTF-8, with code page 65001.
set kv_locale=console
if defined WT_SESSION set kv_locale=UTF-8
if defined TERM_PROGRAM set kv_locale=UTF-8
set "kv_page="
for /f "tokens=2 delims=:." %%p in ('chcp') do set "kv_page=%%p"
if defined kv_page chcp 65001 >nul <nul
"%kv_java%" %kv_mode% %kv_collector% -Dkv.locale=%kv_locale% "-Dkv.stamp=%kv_stamp%" "-Dkvstore.home=%kv_home%" %KV_JAVA_OPTS% -jar "%kv_builds%\%kv_build%\kv.jar"
set kv_status=%errorlevel%
if defined kv_page chcp %kv_page% >nul <nul
exit /b 0

:no_java
echo kv: there is no working java.exe in JAVA_HOME\bin, or on PATH if JAVA_HOME is not set; install a JDK, 25 or later 1>&2
exit /b 127

:old_java
echo kv: "%kv_java%" is Java %kv_found%; kv needs Java 25 or later 1>&2
exit /b 127

:read_only
echo kv: cannot write to cli\target, which the build needs 1>&2
exit /b 70
