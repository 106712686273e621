namespace Actors.Migrations.Tests.Steps;

public sealed class RebuildFilesStepTests
{
    [Fact]
    public void LastRebuild_OfAnEarlierRelease_IsForgotten()
    {
        using var old = new OldDatabase("3.0/930-platform-rebuild-files");
        old.Data.Execute("INSERT INTO job_run (job, started_at) VALUES ('StorageScrubJob', 1), ('other', 1)");

        old.RunStep();

        Assert.Equal("other", old.Data.Scalar<string>("SELECT group_concat(job) FROM job_run"));
    }
}
