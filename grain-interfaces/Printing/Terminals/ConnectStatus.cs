namespace Actors.Printing;

/// <summary>The result of a terminal's attempt to connect.</summary>
[GenerateSerializer, Alias("actors.printing.connect-status")]
public enum ConnectStatus
{
    /// <summary>The connection was accepted. The terminal's jobs are now sent on it.</summary>
    Connected = 0,

    /// <summary>
    /// The terminal already has a connection, which is being pinged. Retry after <c>PrintingOptions.ProbeTime</c>.
    /// </summary>
    Asked = 1,

    /// <summary>The connection was rejected, because the existing one still works or a later one competes.</summary>
    Taken = 2,
}
