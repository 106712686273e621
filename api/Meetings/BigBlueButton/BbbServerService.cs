namespace Actors.Api.Meetings;

/// <summary>Lets staff list, test, add, change and remove BigBlueButton servers.</summary>
/// <remarks>Servers from the settings are read-only. Secrets are never returned.</remarks>
internal sealed class BbbServerService(
    IGrainFactory grains,
    BbbServerProvider servers,
    BbbServerStore store,
    BbbServerChecker check,
    RecordingDeletionQueue recordingDeletions,
    MeetingOptions settings,
    AccessExpiryService accessExpiry,
    StaffActions actions
)
{
    private const int MaxRuntimeServers = 100;

    private static readonly Problem s_nameTaken = new(
        "name_taken",
        409,
        Translatable("This name is taken or reserved. Choose another.")
    );
    private static readonly Problem s_definedInSettings = new(
        "from_settings",
        409,
        Translatable("This server comes from the settings. Change it there.")
    );
    private static readonly Problem s_tooManyServers = new(
        "too_many_servers",
        409,
        Translatable("No more servers can be added. Remove one first.")
    );
    private static readonly Problem s_serverInUse = new(
        "server_in_use",
        409,
        Translatable("Conferences are running on this server. Drain it, and remove it when they have ended.")
    );

    /// <summary>Lists the BigBlueButton servers with their cached status, without contacting them.</summary>
    public async Task<ListPage<ListedServer>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        var known = await servers.ReadAsync(cancellationToken);
        var listed = await Task.WhenAll(known.All.Select(server => DescribeAsync(known, server.Key)));
        return listed
            .OrderBy(server => server.Name, StringComparer.Ordinal)
            .Page(query, server => $"{server.Name} {server.Url}");
    }

    public async Task<ListedServer> GetAsync(Caller caller, string name, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        var known = await servers.ReadAsync(cancellationToken);
        if (!known.All.ContainsKey(name))
        {
            throw new ProblemException(Problem.NotFound);
        }

        return await DescribeAsync(known, name);
    }

    public Task AddAsync(Caller caller, string name, BbbServerRequest body, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, MeetingAudit.AddServer, Scopes.Admin, FormatAuditText(name, body), async () =>
        {
            await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
            var server = ValidateAndMerge(body, new RuntimeBbbServer(name, Pool: null, new()));
            if ((await store.ListAsync(cancellationToken)).Count(other => other.Name != name) >= MaxRuntimeServers)
            {
                throw new ProblemException(s_tooManyServers);
            }

            var isReserved = settings.GetServerNames(name).Count > 0;
            if (isReserved || !await store.AddAsync(server, cancellationToken))
            {
                throw new ProblemException(s_nameTaken);
            }

            return name;
        });

    public Task ChangeAsync(Caller caller, string name, BbbServerRequest body, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, MeetingAudit.ChangeServer, Scopes.Admin, FormatAuditText(name, body), async () =>
        {
            // This also covers a new URL, which needs a secret.
            if (body.Secret is not null)
            {
                await accessExpiry.EnsurePermanentAsync(caller, cancellationToken);
            }

            var server = ValidateAndMerge(body, await GetRuntimeServerAsync(name, cancellationToken));
            if (!await store.UpdateAsync(server, cancellationToken))
            {
                throw new ProblemException(Problem.NotFound);
            }

            return name;
        });

    public Task RemoveAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, MeetingAudit.RemoveServer, Scopes.Admin, name, async () =>
        {
            var server = await GetRuntimeServerAsync(name, cancellationToken);
            var grain = grains.GetBbbServerGrain(server.Name);
            var status = await grain.PollUnlessRecentAsync();
            if (status.Answers && !(await grain.GetRunningConferencesAsync()).IsEmpty)
            {
                throw new ProblemException(s_serverInUse);
            }

            return await store.RemoveAsync(name, cancellationToken);
        });

    /// <summary>Lists the removed servers from which recordings still have to be deleted.</summary>
    public async Task<IReadOnlyList<string>> ListRemovedWithRecordingsAsync(
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, MeetingScopes.Manage);
        var known = await servers.ReadAsync(cancellationToken);
        var pending = await recordingDeletions.ListServersAsync(cancellationToken);
        return [.. pending.Where(name => !known.All.ContainsKey(name))];
    }

    /// <summary>Drops the pending deletions of a removed server, whose recordings were deleted by hand.</summary>
    public Task ConfirmRecordingsDeletedAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, MeetingAudit.ConfirmRecordingsDeleted, Scopes.Admin, name, async () =>
        {
            if ((await servers.ReadAsync(cancellationToken)).All.ContainsKey(name))
            {
                throw new ProblemException(Problem.NotFound);
            }

            await recordingDeletions.RemoveServerAsync(name, cancellationToken);
            return name;
        });

    public Task<BbbServerCheckResult> TestAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, MeetingAudit.TestServer, MeetingScopes.Manage, name, async () =>
        {
            var serverSet = await servers.ReadAsync(cancellationToken);
            if (serverSet.All.GetValueOrDefault(name) is not { } server)
            {
                throw new ProblemException(Problem.NotFound);
            }

            var test = check.RunAsync(name, server, cancellationToken);

            // Also refresh the status that the server's grain has cached. The grain may reuse a recent poll that was
            // made with the old URL or secret. If its result differs from the test's, force a new poll.
            var grain = grains.GetBbbServerGrain(name);
            var status = await grain.PollUnlessRecentAsync();
            var result = await test;
            if (status.Answers != result.Good)
            {
                await grain.ForcePollAsync();
            }

            return result;
        });

    private static string FormatAuditText(string name, BbbServerRequest body) =>
        $"{name} {body.ParsedUrl?.Authority}".TrimEnd()
        + (body.Weight is null ? "" : $", weight {body.Weight}")
        + (body.Secret is null ? "" : ", secret set");

    private static string? GetPreviousSecret(BbbServerRequest body, BbbServerOptions current)
    {
        if (body.Secret is not null && body.Secret != current.Secret)
        {
            return body.KeepPreviousSecret is true ? current.Secret : null;
        }

        return body.KeepPreviousSecret is false ? null : current.PreviousSecret;
    }

    private async Task<ListedServer> DescribeAsync(BbbServerSet known, string name)
    {
        var server = known.All[name];
        return new(
            name,
            server.Url!.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped),
            known.GetSlugs(name),
            server.Algorithm,
            server.Weight,
            !known.RuntimeServers.ContainsKey(name),
            await grains.GetBbbServerGrain(name).GetStatusAsync(),
            server.PreviousSecret is not null
        );
    }

    /// <summary>
    /// Returns a BigBlueButton server that was added at run time. Throws if the server is unknown or is defined in the
    /// settings.
    /// </summary>
    private async Task<RuntimeBbbServer> GetRuntimeServerAsync(string name, CancellationToken cancellationToken) =>
        (await servers.ReadAsync(cancellationToken)).RuntimeServers.GetValueOrDefault(name)
        ?? throw new ProblemException(settings.Servers.ContainsKey(name) ? s_definedInSettings : Problem.NotFound);

    /// <summary>Validates a request body and merges it into a server's current values.</summary>
    private static RuntimeBbbServer ValidateAndMerge(BbbServerRequest body, RuntimeBbbServer server)
    {
        ProblemException.ThrowIfInvalid(body);
        var pool = body.Pool is "" ? null : body.Pool ?? server.Pool;
        if (!MeetingOptions.IsSlug(server.Name))
        {
            throw ProblemException.ForField(
                "name",
                Translatable("Use 1 to 50 letters (A to Z), digits, - or _ for the name.")
            );
        }

        if (pool is not null && !MeetingOptions.IsSlug(pool))
        {
            throw ProblemException.ForField(
                "pool",
                Translatable("Use 1 to 50 letters (A to Z), digits, - or _ for the pool.")
            );
        }

        if (SampleIds.IsSample(server.Name) || SampleIds.IsSample(pool))
        {
            throw new ProblemException(s_nameTaken);
        }

        var url = body.Url is null ? server.Settings.Url : body.ParsedUrl;
        if (url is null)
        {
            throw ProblemException.ForField(
                "url",
                Translatable("Enter an address such as https://bbb.example.org/bigbluebutton/.")
            );
        }

        // Stored secrets sign no requests to another URL, whose owner could replay them to the real server.
        var stored = url == server.Settings.Url ? server.Settings : new BbbServerOptions();
        var secret = body.Secret ?? stored.Secret;
        if (secret is null)
        {
            throw ProblemException.ForField("secret", Translatable("Enter the server’s secret."));
        }

        return new(
            server.Name,
            pool,
            new()
            {
                Url = url,
                Secret = secret,
                PreviousSecret = GetPreviousSecret(body, stored),
                Algorithm = body.Algorithm ?? server.Settings.Algorithm,
                Weight = body.Weight ?? server.Settings.Weight,
            }
        );
    }
}
