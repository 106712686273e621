using System.Threading.RateLimiting;

namespace Actors.Api.Tallying;

/// <summary>Bounds the imports, previews and PDFs that hold a whole campaign in memory: three at once, or one of the largest files and one other.</summary>
internal sealed class BulkLimiter : IDisposable
{
    private const int LeastRows = 50_000;

    private static readonly Problem s_busy = new(
        "busy",
        503,
        "Too many imports and PDFs are under way. Try again in a minute.",
        "Trop d’imports et de PDF sont en cours. Réessayez dans une minute."
    );

    private readonly ConcurrencyLimiter _rows = new(new() { PermitLimit = 160_000, QueueLimit = 10 * LeastRows });

    /// <summary>Waits for a turn, which lasts until it is disposed.</summary>
    /// <param name="rows">Of the file, if there is one.</param>
    /// <exception cref="ProblemException">Too many wait already.</exception>
    public async Task<IDisposable> EnterAsync(int rows, CancellationToken cancellationToken) =>
        await _rows.AcquireAsync(Math.Max(rows, LeastRows), cancellationToken) is { IsAcquired: true } turn
            ? turn
            : throw new ProblemException(s_busy);

    public void Dispose() => _rows.Dispose();
}
