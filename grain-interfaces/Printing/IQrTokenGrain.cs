namespace Actors.Printing;

/// <summary>Maps a QR token, which is the grain's key, to its terminal. The terminal validates the token.</summary>
[Alias("actors.printing.qr-token")]
public interface IQrTokenGrain : IGrainWithStringKey
{
    /// <summary>Reserves the token for a terminal. Returns false if another terminal holds it.</summary>
    [Alias("bind"), Idempotent]
    Task<bool> BindAsync(string terminal, DateTimeOffset until);

    /// <summary>Returns the terminal's ID, or null if the token is not reserved or has expired.</summary>
    [Alias("find"), Idempotent, ReadOnly]
    Task<string?> FindAsync();

    /// <summary>Releases the token if this terminal holds it.</summary>
    [Alias("release"), Idempotent]
    Task ReleaseAsync(string terminal);
}
