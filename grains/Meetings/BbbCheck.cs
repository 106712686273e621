namespace Actors.Meetings;

/// <summary>Tries the servers: whether each answers, knows our secret and has the right time; and what to do when not.</summary>
internal sealed class BbbCheck(BbbHttp http, BbbServers servers, IOptions<MeetingOptions> options, TimeProvider time)
{
    /// <summary>From there on a clock is wrong: certificates and times of meetings depend on it.</summary>
    private static readonly TimeSpan LargeSkew = TimeSpan.FromMinutes(2);

    /// <summary>All servers, in the order of their names, at once; each within the setting Bbb:Timeout for each of its calls.</summary>
    public async Task<ImmutableArray<ServerCheck>> RunAsync(CancellationToken cancellationToken) =>
        [
            .. await Task.WhenAll(
                (await servers.ReadAsync(cancellationToken))
                    .All
                    // one that is simulated has no address
                    .Where(server => server.Value.Url is not null)
                    .OrderBy(server => server.Key, StringComparer.Ordinal)
                    .Select(server => RunAsync(server.Key, server.Value, cancellationToken))
            ),
        ];

    public async Task<ServerCheck> RunAsync(string name, BbbServerOptions server, CancellationToken cancellationToken)
    {
        var address = server.Url!.GetLeftPart(UriPartial.Path);
        var check = new ServerCheck(name, address, server.Weight == 0);
        var began = time.GetTimestamp();
        try
        {
            var (root, date) = await http.GetAsync(new Uri(address.TrimEnd('/') + "/api"), cancellationToken);
            var skew = date - time.GetUtcNow();
            check = check with
            {
                Milliseconds = Math.Round(time.GetElapsedTime(began).TotalMilliseconds, 1),
                Version = ValueOf(root, "bbbVersion") is { Length: > 0 } own ? own : ValueOf(root, "version"),
                ClockSkewSeconds = skew is { } known ? Math.Round(known.TotalSeconds) : null,
            };
            check = await SecretsAsync(check, server, cancellationToken);
            return check.Good && skew?.Duration() > LargeSkew
                ? check.Failed(
                    $"Its clock differs from ours by {check.ClockSkewSeconds} s.",
                    "Set the clocks of both machines by NTP.",
                    $"Son horloge diffère de la nôtre de {check.ClockSkewSeconds} s. Réglez les deux machines par NTP."
                )
                : check;
        }
        catch (IOException failure)
        {
            return check.Failed(
                failure.Message,
                $"Check {Setting(check, "Url", "its address")} (the part before /api, usually ending with /bigbluebutton/), the network, "
                    + "and the server by bbb-conf --status.",
                $"BigBlueButton ne répond pas. Vérifiez {Setting(check, "Url", "son adresse")} (elle finit en général par /bigbluebutton/), le réseau, "
                    + "et le serveur avec bbb-conf --status."
            );
        }
    }

    private async Task<ServerCheck> SecretsAsync(
        ServerCheck check,
        BbbServerOptions server,
        CancellationToken cancellationToken
    )
    {
        var answer = await AskAsync(server, server.Algorithm, server.Secret!, cancellationToken);
        if (answer.IsSuccess)
        {
            return Counted(check, answer) with { Secret = "current" };
        }

        if (answer.MessageKey == BbbAnswer.Redirected)
        {
            return check.Failed(
                answer.Message,
                $"Set {Setting(check, "Url", "its address")} to that address, up to /api.",
                $"Il redirige ailleurs. Corrigez {Setting(check, "Url", "son adresse")}. ({answer.Message})"
            );
        }

        if (answer.MessageKey != BbbAnswer.ChecksumError)
        {
            return check.Failed(
                $"It refuses to be asked: {answer.MessageKey}.",
                "Look into the server's log.",
                $"Il refuse la demande : {answer.MessageKey}. Consultez son journal."
            );
        }

        if (
            server.PreviousSecret is { } previous
            && await AskAsync(server, server.Algorithm, previous, cancellationToken) is { IsSuccess: true } old
        )
        {
            return Counted(check, old) with { Secret = "previous" };
        }

        foreach (var algorithm in Enum.GetValues<BbbAlgorithm>().Where(algorithm => algorithm != server.Algorithm))
        {
            if ((await AskAsync(server, algorithm, server.Secret!, cancellationToken)).IsSuccess)
            {
                return check.Failed(
                    $"It does not take {NameOf(server.Algorithm)}.",
                    $"Set {Setting(check, "Algorithm", "its algorithm")} to {NameOf(algorithm)}, which it takes.",
                    $"Il n’accepte pas {NameOf(server.Algorithm)}. Réglez {Setting(check, "Algorithm", "son algorithme")} sur {NameOf(algorithm)}."
                );
            }
        }

        return check.Failed(
            "The secret is wrong.",
            $"Set {Setting(check, "Secret", "it")} to what bbb-conf --secret prints on the server.",
            $"Le secret est incorrect. Remplacez {Setting(check, "Secret", "sa valeur")} par ce qu’affiche bbb-conf --secret sur le serveur."
        );
    }

    /// <summary>The setting to change; plain words for a server that was added at run time.</summary>
    private string Setting(ServerCheck check, string key, string words) =>
        options.Value.Servers.ContainsKey(check.Name) ? $"Bbb:Servers:{check.Name}:{key}" : words;

    private async Task<BbbAnswer> AskAsync(
        BbbServerOptions server,
        BbbAlgorithm algorithm,
        string secret,
        CancellationToken cancellationToken
    )
    {
        const string call = "getMeetings";
        return (
            await http.GetAsync(
                new Uri(BbbQuery.Address(server.Url!, call, "", BbbQuery.Checksum(algorithm, call, "", secret))),
                cancellationToken
            )
        ).Answer;
    }

    private static ServerCheck Counted(ServerCheck check, BbbAnswer answer) =>
        check with
        {
            Meetings = answer.Meetings.Length,
            Participants = answer.Meetings.Sum(meeting => meeting.Participants),
        };

    private static string? ValueOf(BbbAnswer answer, string name) =>
        answer.Values.FirstOrDefault(value => value.Name == name)?.Value;

    private static string NameOf(BbbAlgorithm algorithm) => algorithm.ToString().ToLowerInvariant();
}

/// <summary>How a BigBlueButton server does.</summary>
/// <param name="Problem">What is wrong, or null.</param>
/// <param name="Remedy">What to do about it, or null.</param>
/// <param name="Version">BigBlueButton's version, or else that of its API; null when it does not say.</param>
/// <param name="Milliseconds">How long its first answer took, or null.</param>
/// <param name="ClockSkewSeconds">Its clock minus ours, or null when it does not say.</param>
/// <param name="Secret">Which secret it knows: <c>current</c>, <c>none</c>, or <c>previous</c>, when the change is not done on the server yet.</param>
/// <param name="Drained">Whether it takes no new conferences (weight 0).</param>
/// <param name="Meetings">Conferences on it, ours and others'.</param>
public sealed record ServerCheck(
    string Name,
    string Url,
    bool Drained,
    string? Problem = null,
    string? Remedy = null,
    string? Version = null,
    double? Milliseconds = null,
    double? ClockSkewSeconds = null,
    string Secret = "none",
    int Meetings = 0,
    int Participants = 0
)
{
    public bool Good => Problem is null;

    /// <summary>Problem and remedy in the French console.</summary>
    internal string? French { get; private init; }

    internal ServerCheck Failed(string problem, string remedy, string french) =>
        this with
        {
            Problem = problem,
            Remedy = remedy,
            French = french,
        };
}
