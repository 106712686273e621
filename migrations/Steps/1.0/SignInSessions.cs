namespace Actors.Migrations;

/// <summary>Starts the idle timeout of the sign-in sessions of 0.1, which had none.</summary>
[Step("1.0", "170-sessions")]
internal sealed class SignInSessions : IStep
{
    private static readonly TimeSpan s_idleTimeout = TimeSpan.FromMinutes(30);

    public void Run(StoredData data) =>
        data.Execute(
            "UPDATE console_session SET idle_expires_at = @end WHERE idle_expires_at IS NULL",
            new { end = data.Now + s_idleTimeout }
        );
}
