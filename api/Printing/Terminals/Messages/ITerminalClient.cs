namespace Actors.Api.Printing;

/// <summary>What <see cref="TerminalsHub"/> calls on a kiosk's page (docs/reference/module-hubs.md).</summary>
/// <remarks>The methods' names are sent to the page. SignalR can implement only a public interface.</remarks>
public interface ITerminalClient
{
    Task Token(KioskQrToken token, CancellationToken cancellationToken);

    Task Job(KioskJob job, CancellationToken cancellationToken);

    Task Command(KioskCommand command, CancellationToken cancellationToken);

    Task Cancelled(Guid job, CancellationToken cancellationToken);

    /// <summary>Completes when the page has answered. The result has no meaning.</summary>
    Task<object?> Alive(CancellationToken cancellationToken);
}
