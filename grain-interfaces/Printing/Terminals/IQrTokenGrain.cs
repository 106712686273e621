namespace Actors.Printing;

/// <summary>Maps a QR token to the terminal that displays it. The grain's key is the QR token.</summary>
/// <remarks>This is only an index. The terminal grain decides whether the QR token is still valid.</remarks>
[Alias("actors.printing.qr-token")]
public interface IQrTokenGrain : IGrainWithStringKey
{
    /// <summary>Reserves the QR token for a terminal. Returns false if another terminal holds it.</summary>
    [Alias("bind"), Idempotent]
    Task<bool> ReserveAsync(string terminal, DateTimeOffset until);

    /// <summary>Returns the terminal's ID, or null if the QR token is not reserved or has expired.</summary>
    [Alias("find"), Idempotent, ReadOnly]
    Task<string?> FindTerminalAsync();

    /// <summary>Frees the QR token for reuse, if the given terminal holds it.</summary>
    [Alias("release"), Idempotent]
    Task ReleaseAsync(string terminal);
}
