using Actors.Api.Demo;

namespace Actors.Api.Meetings;

/// <summary>What staff do with BigBlueButton servers. Those of the settings are only shown and tested; no secret is ever returned.</summary>
internal sealed class BbbServerService(
    IGrainFactory grains,
    BbbServers servers,
    BbbServerStore store,
    BbbCheck check,
    MeetingOptions settings,
    DemoSwitch demo,
    AuditTrail audit
)
{
    private const int MaxAdded = 100;

    private static readonly Problem s_taken = new(
        "name_taken",
        409,
        "This name is taken or reserved. Choose another.",
        "Ce nom est pris ou réservé. Choisissez-en un autre."
    );
    private static readonly Problem s_fromSettings = new(
        "from_settings",
        409,
        "This server comes from the settings. Change it there.",
        "Ce serveur vient des réglages. Modifiez-le à cet endroit."
    );
    private static readonly Problem s_tooMany = new(
        "too_many_servers",
        409,
        "No more servers can be added. Remove one first.",
        "Impossible d’ajouter d’autres serveurs. Retirez-en un d’abord."
    );
    private static readonly Problem s_inUse = new(
        "server_in_use",
        409,
        "Conferences are running on this server. Drain it, and remove it when they have ended.",
        "Des conférences sont en cours sur ce serveur. Suspendez-le, puis retirez-le une fois qu’elles sont terminées."
    );

    /// <summary>The servers as they were last seen; none is asked for this.</summary>
    public async Task<ListPage<ListedServer>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.MeetingsManage);
        var known = await servers.ReadAsync(cancellationToken);
        var listed = await Task.WhenAll(
            known
                .All.Where(server => server.Value.Url is not null || demo.HasConferences)
                .Select(async server => new ListedServer(
                    server.Key,
                    server.Value.Url?.GetComponents(
                        UriComponents.SchemeAndServer | UriComponents.Path,
                        UriFormat.UriEscaped
                    ),
                    known.SlugsOf(server.Key),
                    server.Value.Algorithm,
                    server.Value.Weight,
                    !known.Added.ContainsKey(server.Key),
                    await grains.GetBbbServerGrain(server.Key).GetStatusAsync()
                ))
        );
        return listed
            .OrderBy(server => server.Name, StringComparer.Ordinal)
            .Page(query, server => $"{server.Name} {server.Url}");
    }

    public Task AddAsync(Caller caller, string name, BbbServerBody body, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, Describe(name, body), async () =>
        {
            var server = Apply(body, new AddedBbbServer(name, Pool: null, new()));
            if ((await store.ListAsync(cancellationToken)).Count(other => other.Name != name) >= MaxAdded)
            {
                throw new ProblemException(s_tooMany);
            }

            return settings.ServersOf(name).Count == 0 && await store.AddAsync(server, cancellationToken)
                ? name
                : throw new ProblemException(s_taken);
        });

    public Task ChangeAsync(Caller caller, string name, BbbServerBody body, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, Describe(name, body), async () =>
            await store.UpdateAsync(Apply(body, await FindAddedAsync(name, cancellationToken)), cancellationToken)
                ? name
                : throw new ProblemException(Problem.NotFound)
        );

    public Task RemoveAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.Admin, name, async () =>
        {
            var server = grains.GetBbbServerGrain((await FindAddedAsync(name, cancellationToken)).Name);
            return (await server.DoubtAsync()).Answers && !(await server.GetRunningAsync()).IsEmpty
                ? throw new ProblemException(s_inUse)
                : await store.RemoveAsync(name, cancellationToken);
        });

    public Task<ServerCheck> TestAsync(Caller caller, string name, CancellationToken cancellationToken) =>
        audit.DoAsync(caller, Scopes.MeetingsManage, name, async () =>
        {
            if (
                (await servers.ReadAsync(cancellationToken)).All.GetValueOrDefault(name) is not { Url: not null } server
            )
            {
                throw new ProblemException(Problem.NotFound);
            }

            var test = check.RunAsync(name, server, cancellationToken);
            // brings the list up to date as well; a doubt may be answered from before a change of the settings
            var grain = grains.GetBbbServerGrain(name);
            if ((await grain.DoubtAsync()).Answers != (await test).Good)
            {
                await grain.RefreshAsync();
            }

            return await test;
        });

    private static string Describe(string name, BbbServerBody body) =>
        $"{name} {body.Address?.Authority}".TrimEnd()
        + (body.Weight is null ? "" : $", weight {body.Weight}")
        + (body.Secret is null ? "" : ", secret set");

    private async Task<AddedBbbServer> FindAddedAsync(string name, CancellationToken cancellationToken) =>
        (await servers.ReadAsync(cancellationToken)).Added.GetValueOrDefault(name)
        ?? throw new ProblemException(settings.Servers.ContainsKey(name) ? s_fromSettings : Problem.NotFound);

    private AddedBbbServer Apply(BbbServerBody body, AddedBbbServer server)
    {
        ProblemException.ThrowIfInvalid(body);
        var pool = body.Pool is "" ? null : body.Pool ?? server.Pool;
        if (!MeetingOptions.IsSlug(server.Name) || !MeetingOptions.IsSlug(pool ?? server.Name))
        {
            throw Invalid(
                "Name and pool have 1 to 50 letters, digits, - and _.",
                "Le nom et le groupe comptent 1 à 50 lettres sans accent, chiffres, - et _."
            );
        }

        // the simulated server shares its meetings with no real one
        return pool is not null && settings.Servers.GetValueOrDefault(pool) is { Url: null }
            ? throw new ProblemException(s_taken)
            : new(
                server.Name,
                pool,
                new()
                {
                    Url = (body.Url is null ? server.Settings.Url : body.Address)
                        ?? throw Invalid(
                            "Give an address such as https://bbb.example.org/bigbluebutton/.",
                            "Indiquez une adresse comme https://bbb.example.org/bigbluebutton/."
                        ),
                    Secret = body.Secret
                        ?? server.Settings.Secret
                        ?? throw Invalid("Give the server's secret.", "Indiquez le secret du serveur."),
                    Algorithm = body.Algorithm ?? server.Settings.Algorithm,
                    Weight = body.Weight ?? server.Settings.Weight,
                }
            );

        static ProblemException Invalid(string english, string french) =>
            new(Problem.Invalid, english) { French = french };
    }
}

/// <summary>A BigBlueButton server. A new one needs url and secret; in a change, what is left out stays.</summary>
/// <param name="Url">Its address, usually ending with /bigbluebutton/.</param>
/// <param name="Secret">What bbb-conf --secret prints.</param>
/// <param name="Pool">The slug whose meetings it shares; empty for none.</param>
/// <param name="Weight">How much it carries compared with others of its pool; 0 drains it.</param>
public sealed record BbbServerBody(
    [property: StringLength(500)] string? Url = null,
    [property:
        StringLength(200, MinimumLength = 1),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string? Secret = null,
    [property: StringLength(50)] string? Pool = null,
    [property: Range(0d, 1_000d)] double? Weight = null,
    BbbAlgorithm? Algorithm = null
)
{
    internal Uri? Address =>
        Uri.TryCreate(Url, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "", Query: "" }
            ? url
            : null;
}

/// <summary>A BigBlueButton server in the list.</summary>
/// <param name="Url">Null for the simulated one.</param>
/// <param name="Slugs">The pools that it is in, or else its own name.</param>
internal sealed record ListedServer(
    string Name,
    string? Url,
    IReadOnlyList<string> Slugs,
    BbbAlgorithm Algorithm,
    double Weight,
    bool FromSettings,
    BbbServerStatus Status
);
