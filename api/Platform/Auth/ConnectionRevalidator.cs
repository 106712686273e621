using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>
/// Closes hub and terminal connections whose credential has expired or been revoked. It checks each credential once a
/// second, because ASP.NET Core authenticates a connection only when it opens.
/// </summary>
public sealed partial class ConnectionRevalidator(
    TokenService tokens,
    SessionService sessions,
    IEnumerable<ICredentialValidator> validators,
    OrganisationProvider organisation,
    TimeProvider time,
    ILogger<ConnectionRevalidator> logger
) : BackgroundWorker
{
    private const int MaxConcurrentChecks = 32;
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, (Credential Credential, Action Close)> _connections = new(
        StringComparer.Ordinal
    );

    /// <summary>Starts tracking a connection.</summary>
    /// <param name="close">Closes the connection. It is called when the credential is no longer valid.</param>
    public void Track(string connection, Credential credential, Action close) =>
        _connections[connection] = (credential, close);

    public void Untrack(string connection) => _connections.TryRemove(connection, out _);

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(s_interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var credentials = _connections.Values.Select(connection => connection.Credential).ToHashSet();
            var tokenIds = credentials.OfType<TokenCredential>().Select(token => token.Id).ToList();
            var sessionCredentials = credentials.OfType<SessionCredential>().ToList();
            var others = credentials.Where(credential => credential is not (TokenCredential or SessionCredential));
            var checks = new List<Task>();
            if (sessionCredentials.Count > 0)
            {
                checks.Add(TryCheckAsync(() => CheckSessionsAsync(sessionCredentials)));
            }

            if (tokenIds.Count > 0)
            {
                checks.Add(TryCheckAsync(() => CheckTokensAsync(tokenIds)));
            }

            var checkOthers = Parallel.ForEachAsync(
                others,
                new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentChecks, CancellationToken = stoppingToken },
                (credential, _) => new ValueTask(TryCheckAsync(() => CheckCredentialAsync(credential)))
            );
            checks.Add(checkOthers);
            await Task.WhenAll(checks);
        }
    }

    /// <summary>
    /// Runs a credential check with a timeout, so that it cannot block the other checks. A check that fails or times
    /// out runs again on the next timer tick.
    /// </summary>
    private async Task TryCheckAsync(Func<Task> check)
    {
        try
        {
            await check().WaitAsync(s_interval, time);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            LogNotChecked(exception.Message);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // An exception that leaves a background service stops the whole process.
            LogCheckFailed(exception);
        }
    }

    private async Task CheckTokensAsync(IReadOnlyCollection<string> ids)
    {
        var invalid = await tokens.FindInactiveIdsAsync(ids, CancellationToken.None);
        CloseConnections(invalid.Select(id => new TokenCredential(id)));
    }

    /// <summary>Closes the connections of sessions that have ended, or whose roles have changed or expired.</summary>
    private async Task CheckSessionsAsync(List<SessionCredential> credentials)
    {
        var ids = credentials.ConvertAll(credential => credential.Id);
        var current = await sessions.FindCredentialsAsync(ids, CancellationToken.None);
        CloseConnections(credentials.Except(current));
    }

    private async Task CheckCredentialAsync(Credential credential)
    {
        if (!await IsValidAsync(credential))
        {
            CloseConnections([credential]);
        }
    }

    private async ValueTask<bool> IsValidAsync(Credential credential)
    {
        if (credential is ModuleCredential required)
        {
            return organisation.Current.IsEnabled(required.Module);
        }

        foreach (var validator in validators)
        {
            if (await validator.AcceptsAsync(credential))
            {
                return true;
            }
        }

        return false;
    }

    private void CloseConnections(IEnumerable<Credential> credentials)
    {
        var invalid = credentials.ToHashSet();
        foreach (var (_, connection) in _connections.Where(connection => invalid.Contains(connection.Value.Credential)))
        {
            connection.Close();
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not revalidate an open connection: {Reason}")]
    private partial void LogNotChecked(string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The check of an open connection's credential failed.")]
    private partial void LogCheckFailed(Exception exception);
}
