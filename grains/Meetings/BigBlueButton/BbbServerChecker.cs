using Actors.Http;

namespace Actors.Meetings;

/// <summary>Tests the connectivity, secret and clock of BigBlueButton servers, and suggests a fix on failure.</summary>
public sealed class BbbServerChecker(BbbHttp http, IOptions<MeetingOptions> options, TimeProvider time)
{
    /// <summary>The test fails if a server's clock differs from this host's by more than this.</summary>
    private static readonly TimeSpan s_maxClockSkew = TimeSpan.FromMinutes(2);

    /// <summary>Tests all servers concurrently and returns the results ordered by name.</summary>
    /// <remarks><c>Bbb:Timeout</c> applies to each request.</remarks>
    public async Task<ImmutableArray<BbbServerCheckResult>> RunAsync(
        BbbServerSet servers,
        CancellationToken cancellationToken
    )
    {
        var checks = servers
            .All.OrderBy(server => server.Key, StringComparer.Ordinal)
            .Select(server => RunAsync(server.Key, server.Value, cancellationToken));
        return [.. await Task.WhenAll(checks)];
    }

    public async Task<BbbServerCheckResult> RunAsync(
        string name,
        BbbServerOptions server,
        CancellationToken cancellationToken
    )
    {
        var address = server.Url!.GetLeftPart(UriPartial.Path);
        var check = new BbbServerCheckResult(name, address, server.Weight == 0);
        var started = time.GetTimestamp();
        try
        {
            var (root, date) = await http.GetAsync(new Uri(address.TrimEnd('/') + "/api"), cancellationToken);
            var skew = date - time.GetUtcNow();
            check = check with
            {
                Milliseconds = Math.Round(time.GetElapsedTime(started).TotalMilliseconds, 1),
                Version = GetValue(root, "bbbVersion") is { Length: > 0 } bbbVersion
                    ? bbbVersion
                    : GetValue(root, "version"),
                ClockSkewSeconds = skew is { } known ? Math.Round(known.TotalSeconds) : null,
            };
            check = await CheckSecretAsync(check, server, cancellationToken);
            if (check.Good && skew?.Duration() > s_maxClockSkew)
            {
                return check.WithFailure(
                    Translatable(
                        "The BigBlueButton server’s clock differs from this host’s by {seconds} s.",
                        check.ClockSkewSeconds
                    ),
                    Translatable("Synchronise both clocks with NTP.")
                );
            }

            return check;
        }
        catch (IOException exception)
        {
            var remedy = FindSettingName(check, "Url") is { } setting
                ? Translatable(
                    "Check {setting} (the part before /api, usually ending with /bigbluebutton/) and the "
                        + "network, and run bbb-conf --status on the BigBlueButton server.",
                    setting
                )
                : Translatable(
                    "Check the URL (the part before /api, usually ending with /bigbluebutton/) and the "
                        + "network, and run bbb-conf --status on the BigBlueButton server."
                );
            var networkRemedy = OutboundFailures.Describe(OutboundFailures.FindProxyOrTlsFailure(exception));
            return check.WithFailure(DescribeFailure(exception), networkRemedy ?? remedy);
        }
    }

    private static LocalizableText DescribeFailure(IOException exception) =>
        (exception.InnerException as HttpRequestException)?.HttpRequestError switch
        {
            null or HttpRequestError.ConfigurationLimitExceeded => BbbErrorTexts.DescribeOutage(exception.Message),
            HttpRequestError.NameResolutionError => Translatable(
                "The server cannot be reached, because its address was not found."
            ),
            _ => Translatable("The server cannot be reached."),
        };

    private async Task<BbbServerCheckResult> CheckSecretAsync(
        BbbServerCheckResult check,
        BbbServerOptions server,
        CancellationToken cancellationToken
    )
    {
        var response = await GetMeetingsAsync(server, server.Algorithm, server.Secret!, cancellationToken);
        if (response.IsSuccess)
        {
            return WithCounts(check, response) with { Secret = "current" };
        }

        if (response.MessageKey == BbbResponse.RedirectedKey)
        {
            var remedy = FindSettingName(check, "Url") is { } urlSetting
                ? Translatable("Set {setting} to the part of that address before /api.", urlSetting)
                : Translatable("Set the URL to the part of that address before /api.");
            return check.WithFailure(BbbErrorTexts.DescribeRejection(response.Message), remedy);
        }

        if (response.MessageKey != BbbResponse.ChecksumErrorKey)
        {
            return check.WithFailure(
                Translatable("The BigBlueButton server rejected the request: {error}.", response.MessageKey),
                Translatable("Check the BigBlueButton server’s log.")
            );
        }

        if (server.PreviousSecret is { } previous)
        {
            var previousResponse = await GetMeetingsAsync(server, server.Algorithm, previous, cancellationToken);
            if (previousResponse.IsSuccess)
            {
                return WithCounts(check, previousResponse) with { Secret = "previous" };
            }
        }

        foreach (var algorithm in Enum.GetValues<BbbAlgorithm>().Where(algorithm => algorithm != server.Algorithm))
        {
            if ((await GetMeetingsAsync(server, algorithm, server.Secret!, cancellationToken)).IsSuccess)
            {
                var configured = GetAlgorithmName(server.Algorithm);
                var supported = GetAlgorithmName(algorithm);
                return check.WithFailure(
                    Translatable("The BigBlueButton server does not support {algorithm}.", configured),
                    FindSettingName(check, "Algorithm") is { } algorithmSetting
                        ? Translatable("Set {setting} to {algorithm}.", algorithmSetting, supported)
                        : Translatable("Set the algorithm to {algorithm}.", supported)
                );
            }
        }

        return check.WithFailure(
            Translatable("The secret is wrong."),
            FindSettingName(check, "Secret") is { } secretSetting
                ? Translatable(
                    "Set {setting} to the value that bbb-conf --secret prints on the BigBlueButton server.",
                    secretSetting
                )
                : Translatable("Set it to the value that bbb-conf --secret prints on the BigBlueButton server.")
        );
    }

    /// <summary>
    /// Returns the full name of a server's setting, such as <c>Bbb:Servers:main:Url</c>, for use in a suggested fix.
    /// Returns null for a server that is stored in the database instead of the settings.
    /// </summary>
    private string? FindSettingName(BbbServerCheckResult check, string key) =>
        options.Value.Servers.ContainsKey(check.Name) ? $"Bbb:Servers:{check.Name}:{key}" : null;

    private async Task<BbbResponse> GetMeetingsAsync(
        BbbServerOptions server,
        BbbAlgorithm algorithm,
        string secret,
        CancellationToken cancellationToken
    )
    {
        const string call = "getMeetings";
        var checksum = BbbQuery.ComputeChecksum(algorithm, call, "", secret);
        var url = new Uri(BbbQuery.BuildUrl(server.Url!, call, "", checksum));
        var (response, _) = await http.GetAsync(url, cancellationToken);
        return response;
    }

    private static BbbServerCheckResult WithCounts(BbbServerCheckResult check, BbbResponse response) =>
        check with
        {
            Meetings = response.Meetings.Length,
            Participants = response.Meetings.Sum(meeting => meeting.Participants),
        };

    private static string? GetValue(BbbResponse response, string name) =>
        response.Values.FirstOrDefault(value => value.Name == name)?.Value;

    private static string GetAlgorithmName(BbbAlgorithm algorithm) => algorithm.ToString().ToLowerInvariant();
}
