using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>
/// The connections of this process that stay open, of hubs and of terminals, each with what it came in by. Requests are
/// judged when they come; what stays open is judged here once a second, and ended when its credential is good no more.
/// </summary>
internal sealed partial class OpenConnections(
    TokenService tokens,
    SessionStore sessions,
    IGrainFactory grains,
    TimeProvider time,
    ILogger<OpenConnections> log
) : BackgroundService
{
    private const int ParallelCalls = 32;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, (Credential Credential, Action End)> _open = new(
        StringComparer.Ordinal
    );

    public void Add(string connection, Credential credential, Action end) => _open[connection] = (credential, end);

    public void Remove(string connection) => _open.TryRemove(connection, out _);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var credentials = _open.Values.Select(connection => connection.Credential).ToHashSet();
            var ids = credentials.OfType<TokenCredential>().Select(token => token.Id).ToList();
            var signedIn = credentials.OfType<SessionCredential>().Select(session => session.Id).ToList();
            await Task.WhenAll(
                signedIn.Count == 0 ? Task.CompletedTask : TryAsync(() => CheckSessionsAsync(signedIn)),
                ids.Count == 0 ? Task.CompletedTask : TryAsync(() => CheckAsync(ids)),
                Parallel.ForEachAsync(
                    credentials.Where(credential => credential is not (TokenCredential or SessionCredential)),
                    new ParallelOptions { MaxDegreeOfParallelism = ParallelCalls, CancellationToken = stoppingToken },
                    (credential, _) => new ValueTask(TryAsync(() => CheckAsync(credential)))
                )
            );
        }
    }

    /// <summary>What does not answer within the interval keeps nobody else waiting; it is asked again at the next.</summary>
    private async Task TryAsync(Func<Task> check)
    {
        try
        {
            await check().WaitAsync(Interval, time);
        }
        catch (Exception failure) when (Outages.Include(failure))
        {
            LogNotChecked(failure.Message);
        }
    }

    private async Task CheckAsync(IReadOnlyCollection<string> ids) =>
        End((await tokens.FindEndedAsync(ids, CancellationToken.None)).Select(id => new TokenCredential(id)));

    private async Task CheckSessionsAsync(IReadOnlyCollection<string> ids) =>
        End(
            ids.Except(await sessions.FindValidAsync(ids, CancellationToken.None))
                .Select(id => new SessionCredential(id))
        );

    private async Task CheckAsync(Credential credential)
    {
        var isGood = credential switch
        {
            ReaderCredential { Reader: var reader } => ReaderRules.MayOpen(
                await grains.GetReaderGrain(reader).GetAsync(),
                time.GetUtcNow()
            ) is ReaderStatus.Usable,
            UserCredential { Expires: var expires } => time.GetUtcNow() < expires,
            _ => true,
        };
        if (!isGood)
        {
            End([credential]);
        }
    }

    private void End(IEnumerable<Credential> credentials)
    {
        var ended = credentials.ToHashSet();
        foreach (var (_, connection) in _open.Where(connection => ended.Contains(connection.Value.Credential)))
        {
            connection.End();
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Whether a connection may stay open could not be asked: {Reason}")]
    private partial void LogNotChecked(string reason);
}

/// <summary>What a connection came in by: a token, a session of the console, a reader's link, or a token of a user.</summary>
internal abstract record Credential;

internal sealed record TokenCredential(string Id) : Credential;

internal sealed record SessionCredential(string Id) : Credential;

internal sealed record ReaderCredential(Guid Reader) : Credential;

internal sealed record UserCredential(string User, DateTimeOffset Expires) : Credential;
