namespace Actors.Migrations;

/// <summary>
/// Stores the last time that can be trusted, so that a wrong clock at the first start deletes nothing. Version 2.0
/// stored none, but its jobs show when it last ran.
/// </summary>
[Step("3.0", "050-platform-trusted-time")]
internal sealed class TrustedTimeConversion : IStep
{
    public void Run(StoredData data)
    {
        if (data.Scalar<DateTimeOffset?>("SELECT max(started_at) FROM job_run") is not { } lastRun)
        {
            return;
        }

        // The setting is replaced only if it still has these bytes, so they must be those of the default serializer.
        var value = JsonSerializer.SerializeToUtf8Bytes(new { Time = lastRun, HasJumped = false });
        data.Execute(
            "INSERT INTO setting (name, value) VALUES ('trusted-time', @value) ON CONFLICT DO NOTHING",
            new { value }
        );
    }
}
