namespace Actors.Api.Auth;

/// <summary>An audit log event, as the API returns it.</summary>
/// <param name="Time">When the event was written.</param>
/// <param name="Who">The actor: a token's name and id, a reader or a terminal. Empty if unknown.</param>
/// <param name="Address">The client's IP address, or empty.</param>
/// <param name="What">The HTTP method and path, or the kind of secret that was guessed.</param>
/// <param name="About">
/// The resource that was created or changed, or empty if the path already identifies it. If the entry summarizes
/// repeated events, the text begins with their count and period: <c>150 more from … to …</c>.
/// </param>
/// <param name="Outcome">An HTTP status code, or <c>wrong</c> for a wrong guess.</param>
/// <param name="Action">
/// The stable code of the action, such as <c>platform.create_token</c>. It is the same for the console and the API.
/// </param>
public sealed record AuditEntry(
    DateTimeOffset Time,
    string Who,
    string Address,
    string What,
    string About,
    string Outcome,
    string Action
)
{
    internal static AuditEntry From((long Position, AuditEvent Event) logged) =>
        new(
            logged.Event.WrittenAt,
            logged.Event.Who,
            logged.Event.Address,
            logged.Event.What,
            logged.Event.About,
            logged.Event.Outcome,
            logged.Event.Action
        );
}
