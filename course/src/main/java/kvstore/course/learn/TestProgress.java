package kvstore.course.learn;

/** Reports test progress: the number of finished tests, and any slow test. */
final class TestProgress implements TestRun.Listener {
    private final ProgressListener doing;
    private int ran;

    TestProgress(ProgressListener doing) {
        this.doing = doing;
    }

    @Override
    public void judged(TestResult verdict) {
        ran++;
        doing.now(ran + " tests; " + verdict.test());
    }

    @Override
    public void takesLong(String test) {
        doing.takesLong("still running after 10 s: " + test);
    }
}
