@echo off
rem The key-value store's program on Windows: builds it when a source is newer than the last build, then runs it.
rem
rem   JAVA_HOME      which Java to use, 17 or later; otherwise the one on PATH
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

set "kv_build="
if exist "%kv_builds%\current" set /p kv_build=<"%kv_builds%\current"
if not exist "%kv_builds%\%kv_build%\kv.jar" goto build
set "kv_stamp=%kv_builds%\%kv_build%\stamp"
call :run
if not "%kv_status%"=="%kv_outdated%" exit /b %kv_status%

:build
set "kv_build=build-%RANDOM%%RANDOM%"
set "kv_run=%kv_builds%\%kv_build%"
set "kv_log=%kv_builds%\build.log"
mkdir "%kv_run%" 2>nul
if not exist "%kv_run%" goto read_only
echo building>"%kv_run%\stamp"
set "kv_maven="
for %%m in (mvn.cmd) do set "kv_maven=%%~$PATH:m"
set "kv_command=mvn.cmd"
if not exist "%kv_maven%" set "kv_command=.\mvnw.cmd"
if not exist "%kv_maven%" set "kv_maven=%kv_home%\mvnw.cmd"
if not exist "%kv_maven%" goto no_maven
echo kv: building... ^(cli\target\windows\build.log^) 1>&2
pushd "%kv_home%"
call %kv_command% -B -ntp -Dstyle.color=never -pl course -am -Dmaven.test.skip=true package >"%kv_log%" 2>&1 <nul
set kv_status=%errorlevel%
popd
if not "%kv_status%"=="0" goto build_failed
copy "%kv_home%\cli\target\kv-course.jar" "%kv_run%\kv-course.jar" >nul
copy "%kv_home%\cli\target\kv.jar" "%kv_run%\kv.jar" >nul
if not exist "%kv_run%\kv.jar" goto build_failed
>"%kv_builds%\current" echo %kv_build%
rem Windows does not rename a directory with an open file. So earlier builds stay as long as they run.
for /d %%d in ("%kv_builds%\build-*") do if not "%%~nxd"=="%kv_build%" move "%%d" "%kv_builds%\unused" >nul 2>nul && rmdir /s /q "%kv_builds%\unused"
set "kv_stamp="
call :run
exit /b %kv_status%

:run
rem Windows Terminal and Visual Studio Code show emoji; the old console does not. All show UTF-8, with code page 65001.
set kv_locale=console
if defined WT_SESSION set kv_locale=UTF-8
if defined TERM_PROGRAM set kv_locale=UTF-8
set "kv_page="
for /f "tokens=2 delims=:." %%p in ('chcp') do set "kv_page=%%p"
if defined kv_page chcp 65001 >nul <nul
"%kv_java%" %kv_mode% %kv_collector% -Dfile.encoding=UTF-8 -Dkv.locale=%kv_locale% "-Dkv.stamp=%kv_stamp%" "-Dkvstore.home=%kv_home%" %KV_JAVA_OPTS% -jar "%kv_builds%\%kv_build%\kv.jar"
set kv_status=%errorlevel%
if defined kv_page chcp %kv_page% >nul <nul
exit /b 0

:no_java
echo kv: there is no java.exe in JAVA_HOME\bin, or on PATH if JAVA_HOME is not set; install a JDK, 17 or later 1>&2
exit /b 127

:no_maven
echo kv: there is no mvn on PATH; install Maven 3.8.7 or later to build kv 1>&2
exit /b 70

:read_only
echo kv: cannot write to cli\target, which the build needs 1>&2
exit /b 70

:build_failed
echo kv: the build failed; it needs a JDK, 17 or later. cli\target\windows\build.log says why: 1>&2
type "%kv_log%" 1>&2
exit /b 70
