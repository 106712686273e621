using Actors.Http;

namespace Actors.Meetings;

/// <summary>
/// Tests the connectivity, secret and clock of BigBlueButton servers, and whether they can hold a conference. Suggests
/// a fix on failure.
/// </summary>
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
            var (root, date) = await http.CallAsync(server.Url, call: "", cancellationToken);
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
            if (check.Good)
            {
                check = await CheckConferenceAsync(check, server, cancellationToken);
            }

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
        var response = await TrySecretAsync(server, server.Algorithm, server.Secret!, cancellationToken);
        if (response.IsSuccess)
        {
            return check with { Secret = "current" };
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
            return WithRejection(check, response);
        }

        if (server.PreviousSecret is { } previous)
        {
            var previousResponse = await TrySecretAsync(server, server.Algorithm, previous, cancellationToken);
            if (previousResponse.IsSuccess)
            {
                return check with { Secret = "previous" };
            }
        }

        foreach (var algorithm in Enum.GetValues<BbbAlgorithm>().Where(algorithm => algorithm != server.Algorithm))
        {
            if ((await TrySecretAsync(server, algorithm, server.Secret!, cancellationToken)).IsSuccess)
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

    /// <summary>
    /// Creates a conference, finds it as a poll would, and ends it. A load balancer answers all other calls by itself,
    /// even if it has no working back end.
    /// </summary>
    private async Task<BbbServerCheckResult> CheckConferenceAsync(
        BbbServerCheckResult check,
        BbbServerOptions server,
        CancellationToken cancellationToken
    )
    {
        var secret = check.Secret is "previous" ? server.PreviousSecret! : server.Secret!;
        var id = new MeetingParameter("meetingID", $"actors-test-{Guid.NewGuid():N}");
        var password = RandomNumberGenerator.GetHexString(32);
        var created = await SendAsync("create", id, new("name", "Connection test"), new("moderatorPW", password));
        if (!created.IsSuccess)
        {
            return WithRejection(check, created);
        }

        var list = await SendAsync("getMeetings");
        var info = await SendAsync("getMeetingInfo", id);

        // Ignore the answer, because BigBlueButton also removes an unused conference after a few minutes.
        await SendAsync("end", id, new("password", password));
        if (list is { IsSuccess: false, MessageKey: not BbbRefusals.UnsupportedRequestKey })
        {
            return WithRejection(check, list);
        }

        if (info.Conference is null)
        {
            return WithRejection(check, info);
        }

        var others = list.Meetings.RemoveAll(conference => conference.Id == id.Value);
        return check with
        {
            ListsMeetings = others.Length < list.Meetings.Length,
            Meetings = others.Length,
            Participants = others.Sum(conference => conference.Participants),
        };

        Task<BbbResponse> SendAsync(string call, params ImmutableArray<MeetingParameter> parameters) =>
            CallAsync(server, server.Algorithm, secret, call, parameters, cancellationToken);
    }

    /// <remarks>Scalelite does not verify the checksum of <c>getMeetings</c> if its list is switched off.</remarks>
    private Task<BbbResponse> TrySecretAsync(
        BbbServerOptions server,
        BbbAlgorithm algorithm,
        string secret,
        CancellationToken cancellationToken
    ) => CallAsync(server, algorithm, secret, "isMeetingRunning", [new("meetingID", "actors-test")], cancellationToken);

    private async Task<BbbResponse> CallAsync(
        BbbServerOptions server,
        BbbAlgorithm algorithm,
        string secret,
        string call,
        ImmutableArray<MeetingParameter> parameters,
        CancellationToken cancellationToken
    )
    {
        var query = BbbQuery.Encode(parameters);
        var checksum = BbbQuery.ComputeChecksum(algorithm, call, query, secret);
        var signed = BbbQuery.BuildCall(call, query, checksum);
        var (response, _) = await http.CallAsync(server.Url!, signed, cancellationToken);
        return response;
    }

    private static BbbServerCheckResult WithRejection(BbbServerCheckResult check, BbbResponse response) =>
        check.WithFailure(
            Translatable("The BigBlueButton server rejected the request: {error}.", response.MessageKey),
            Translatable("Check the BigBlueButton server’s log.")
        );

    private static string? GetValue(BbbResponse response, string name) =>
        response.Values.FirstOrDefault(value => value.Name == name)?.Value;

    private static string GetAlgorithmName(BbbAlgorithm algorithm) => algorithm.ToString().ToLowerInvariant();
}
