namespace Actors.Migrations.Tests;

public sealed class TrustedTimeConversionTests
{
    [Theory]
    [InlineData(null, """{"Time":"2027-01-08T12:00:00+00:00","HasJumped":false}""")]
    [InlineData("stored", "stored")]
    public void Run_TrustsTheLastRunOfAJob_UnlessATimeIsStored(string? stored, string expected)
    {
        using var old = new OldDatabase("3.0/050-platform-trusted-time");
        old.Data.Execute(
            """
            INSERT INTO job_run (job, started_at) VALUES ('daily', 0), ('hourly', @now);
            INSERT INTO setting (name, value) SELECT 'trusted-time', CAST(@stored AS blob) WHERE @stored IS NOT NULL
            """,
            new { now = OldDatabase.Now, stored }
        );

        old.RunStep();

        Assert.Equal(expected, old.Data.Scalar<string>("SELECT value FROM setting WHERE name = 'trusted-time'"));
    }
}
