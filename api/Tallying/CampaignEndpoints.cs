namespace Actors.Api.Tallying;

/// <summary>Campaigns, their keys and their logs.</summary>
internal static class CampaignEndpoints
{
    private const int DefaultLimit = 500;
    private const int MaxLimit = 1_000;

    public static void MapCampaigns(this IEndpointRouteBuilder app)
    {
        app.MapGet(
                "/api/campaigns",
                (
                    Caller caller,
                    TallyService tally,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => tally.ListCampaignsAsync(caller, query, cancellationToken)
            )
            .RequireScope(Scopes.TallyRead)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithTags("Campaigns")
            .WithName("listCampaigns")
            .WithSummary("Campaigns, the newest first; sorts by name or createdAt.");
        app.MapPost("/api/campaigns", CreateAsync)
            .RequireScope(Scopes.TallyAdmin)
            .WithTags("Campaigns")
            .WithName("createCampaign")
            .WithSummary("Makes a campaign whose slug follows from its name.")
            .Produces<CampaignAnswer>(StatusCodes.Status201Created)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict);
        var campaigns = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
        campaigns
            .MapPut("", SaveAsync)
            .RequireScope(Scopes.TallyAdmin)
            .WithName("saveCampaign")
            .WithSummary("Makes a campaign with a signing key, or changes its name and settings.")
            .Produces<CampaignAnswer>()
            .ProducesValidationProblem();
        campaigns
            .MapGet("", GetAsync)
            .RequireScope(Scopes.TallyRead)
            .WithName("getCampaign")
            .WithSummary("A campaign.")
            .Produces<CampaignAnswer>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("keys", KeysAsync)
            .LimitAttempts(GuessKind.Campaigns, TallyProblems.CampaignUnknown)
            .WithName("campaignKeys")
            .WithSummary("The public signing keys as a JWK set; for anyone.")
            .WithExample(answer: """{"keys":[{"kty":"EC","crv":"P-256","kid":"ugpsPf-Oa44","x":"…","y":"…"}]}""")
            .Produces(StatusCodes.Status200OK)
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapPost("keys", RotateAsync)
            .RequireScope(Scopes.TallyAdmin)
            .WithName("rotateKeys")
            .WithSummary("Makes a new signing key; what older ones signed stays valid.")
            .Produces<CampaignAnswer>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaigns
            .MapGet("events", EventsAsync)
            .RequireScope(Scopes.TallyRead)
            .WithName("campaignEvents")
            .WithSummary("The log in order of reception, from its beginning or after a cursor.")
            .Produces<EventsAnswer>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("conflicts", ConflictsAsync)
            .RequireScope(Scopes.TallyRead)
            .WithName("campaignConflicts")
            .WithSummary("Certificates that were let in twice, and whether that was dealt with.")
            .Produces<ConflictsAnswer>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapPost("conflicts/{eventId}/resolve", ResolveAsync)
            .RequireScope(Scopes.TallyWrite)
            .WithName("resolveConflict")
            .WithSummary("Marks a conflict as dealt with, for all readers.")
            .Produces<ConflictView>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapGet("certificates/{uuid}", CertificateAsync)
            .RequireScope(Scopes.TallyRead)
            .WithName("viewCertificate")
            .WithSummary("What a certificate says.")
            .Produces<CertificateView>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaigns
            .MapPost("certificates/{uuid}/revoke", RevokeAsync)
            .RequireScope(Scopes.TallyWrite)
            .WithName("revokeCertificate")
            .WithSummary("Revokes a certificate for good.")
            .Produces<CertificateView>()
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> CreateAsync(Caller caller, TallyService tally, SaveCampaign body)
    {
        var campaign = await tally.CreateCampaignAsync(caller, body);
        return Results.Created($"/api/campaigns/{campaign.Slug}", Answer(campaign));
    }

    private static async Task<CampaignAnswer> SaveAsync(
        Caller caller,
        TallyService tally,
        string slug,
        SaveCampaign body
    ) => Answer(await tally.SaveCampaignAsync(caller, slug, body));

    private static async Task<CampaignAnswer> GetAsync(Caller caller, TallyService tally, string slug) =>
        Answer(await tally.GetCampaignAsync(caller, slug));

    private static async Task<IResult> KeysAsync(HttpContext http, TallyService tally, string slug)
    {
        var keys = await tally.GetKeysAsync(slug);
        http.Response.Headers.CacheControl = "public, max-age=60";
        return Envelope.Plain(new { Keys = JwkSet.Of(keys) });
    }

    private static async Task<IResult> RotateAsync(Caller caller, TallyService tally, string slug) =>
        Results.Created($"/api/campaigns/{slug}/keys", Answer(await tally.RotateKeyAsync(caller, slug)));

    private static async Task<EventsAnswer> EventsAsync(
        Caller caller,
        TallyService tally,
        string slug,
        string? cursor,
        int? limit
    )
    {
        var page = await tally.ReadEventsAsync(caller, slug, PositionOf(cursor), LimitOf(limit));
        return new EventsAnswer(
            [.. page.Events.Select(tallied => Answer(tallied, ReaderIdFor(caller)))],
            Cursors.Format(page.Cursor),
            page.More
        );
    }

    private static async Task<ConflictsAnswer> ConflictsAsync(
        Caller caller,
        TallyService tally,
        string slug,
        string? cursor,
        int? limit
    )
    {
        var page = await tally.ReadConflictsAsync(caller, slug, PositionOf(cursor), LimitOf(limit));
        return new ConflictsAnswer([.. page.Conflicts.Select(Answer)], Cursors.Format(page.Cursor), page.More);
    }

    private static async Task<ConflictView> ResolveAsync(
        Caller caller,
        TallyService tally,
        string slug,
        string eventId
    ) => Answer(await tally.ResolveConflictAsync(caller, slug, eventId));

    private static long PositionOf(string? cursor) =>
        Cursors.TryParse(cursor, out var after)
            ? after
            : throw new ProblemException(
                Problem.Invalid,
                "'cursor' is no cursor: neither a text that was handed out nor a number of seconds."
            );

    private static int LimitOf(int? limit) =>
        limit is < 1 or > MaxLimit
            ? throw new ProblemException(Problem.Invalid, $"'limit' is not 1 to {MaxLimit}.")
            : limit ?? DefaultLimit;

    private static async Task<CertificateView> CertificateAsync(
        Caller caller,
        TallyService tally,
        string slug,
        string uuid
    ) => Answer(await tally.GetCertificateAsync(caller, slug, uuid));

    private static async Task<CertificateView> RevokeAsync(
        Caller caller,
        TallyService tally,
        string slug,
        string uuid
    ) => Answer(await tally.RevokeAsync(caller, slug, uuid));

    /// <summary>Readers by their uuids, which are their keys, for those who may make readers; by their public ids for those who may only read.</summary>
    public static Func<Guid, Guid> ReaderIdFor(Caller caller) =>
        caller.HasScope(Scopes.TallyWrite) ? static reader => reader : static reader => ReaderRules.PublicId(reader);

    private static CampaignAnswer Answer(CampaignInfo campaign) =>
        new(
            campaign.Slug,
            campaign.Name,
            [.. campaign.Keys.Select(key => key.KeyId)],
            campaign.Capacity,
            campaign.Doors?.Gates ?? [],
            campaign.Doors?.ReadableMetadata,
            campaign.Doors?.OfflineRoster
        );

    private static LoggedEvent Answer(TallyEvent tallied, Func<Guid, Guid> readerId) =>
        new(
            tallied.EventId,
            tallied.CertificateId,
            readerId(tallied.ReaderId),
            tallied.ReaderName,
            tallied.Time,
            tallied.ReaderTime,
            tallied.ReceivedAt,
            Names.Of(tallied.Type),
            Names.Of(tallied.Outcome),
            tallied.Offset.TotalSeconds,
            tallied.RelatedEventId,
            tallied.WinnerEventId,
            tallied.Offline,
            tallied.Gate
        );

    private static ConflictView Answer(ConflictInfo conflict) =>
        new(
            conflict.Later.EventId,
            conflict.CertificateId,
            conflict.Later.ReaderName,
            conflict.Later.Time,
            conflict.First.EventId,
            conflict.First.ReaderName,
            conflict.First.Time,
            conflict.ResolvedAt
        );

    public static CertificateView Answer((CertificateInfo Certificate, CertificateLink? Link) found) =>
        new(
            found.Certificate.Id,
            CertificateAnswer.TextsOf(found.Certificate.Data),
            CertificateAnswer.TextsOf(found.Certificate.Metadata),
            found.Certificate.ValidityStart,
            found.Certificate.ValidityEnd,
            found.Certificate.Version,
            found.Certificate.Revoked,
            found.Link?.ShortCode,
            found.Link?.QrCodeUrl
        );
}

/// <summary>Public keys as JWKs (RFC 7517).</summary>
internal static class JwkSet
{
    /// <summary>The member <c>keys</c>.</summary>
    public static IEnumerable<object> Of(ImmutableArray<SigningKeyInfo> keys) =>
        keys.Select(static key => new
        {
            Kty = "EC",
            Crv = "P-256",
            Alg = "ES256",
            Use = "sig",
            Kid = key.KeyId,
            key.X,
            key.Y,
        });
}

/// <summary>A campaign to make or change. What is left out stays as it is.</summary>
/// <param name="Name">Its name, as shown.</param>
/// <param name="Capacity">How many may be inside at most; 0 when nobody shall count.</param>
/// <param name="Gates">The names that the console offers for readers.</param>
/// <param name="ReadableMetadata">No reader reads other metadata than these.</param>
/// <param name="OfflineRoster">With false, no reader gets the certificates' data before scanning them.</param>
public sealed record SaveCampaign(
    [property:
        Required,
        StringLength(Texts.MaxNameLength),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string Name,
    [property: Range(0, 10_000_000)] int? Capacity = null,
    string[]? Gates = null,
    string[]? ReadableMetadata = null,
    bool? OfflineRoster = null
)
{
    internal const int MaxNames = 64;
}

/// <summary>A campaign.</summary>
/// <param name="Keys">The ids of its signing keys, the newest last.</param>
/// <param name="Capacity">How many may be inside at most, when somebody said.</param>
public sealed record CampaignAnswer(
    string Slug,
    string Name,
    IReadOnlyList<string> Keys,
    int? Capacity,
    IReadOnlyList<string> Gates,
    IReadOnlyList<string>? ReadableMetadata,
    bool? OfflineRoster
);

/// <summary>A campaign's log in order of reception.</summary>
/// <param name="Cursor">Asks for what comes after.</param>
/// <param name="More">Whether there is more already.</param>
public sealed record EventsAnswer(IReadOnlyList<LoggedEvent> Events, string Cursor, bool More);

/// <summary>One event of the log.</summary>
/// <param name="ReaderId">The reader through which it was first received: its uuid for a token with tally.write, else its public id.</param>
/// <param name="ReaderName">That reader's name then.</param>
/// <param name="Time">The corrected time that decides.</param>
/// <param name="ReaderTime">The reader's clock at the scan.</param>
/// <param name="Type">seen, exit, undo, resolve, refused or reorder.</param>
/// <param name="Outcome">The decision at reception; it never changes.</param>
/// <param name="Offset">Server clock minus reader clock at sending, in seconds.</param>
/// <param name="RelatedEventId">Of a reorder, the event that no longer counts as the first; of an undo or a resolve, the event that it names.</param>
/// <param name="WinnerEventId">Of a reorder, the event that does.</param>
/// <param name="Offline">Whether the page answered its scan by itself.</param>
/// <param name="Gate">The reader's gate then.</param>
public sealed record LoggedEvent(
    Guid EventId,
    Guid CertificateId,
    Guid ReaderId,
    string ReaderName,
    DateTimeOffset Time,
    DateTimeOffset ReaderTime,
    DateTimeOffset ReceivedTime,
    string Type,
    string Outcome,
    double Offset,
    Guid? RelatedEventId,
    Guid? WinnerEventId,
    bool Offline,
    string? Gate
);

/// <summary>A campaign's conflicts in the order in which they became known.</summary>
/// <param name="Cursor">Asks for what comes after.</param>
/// <param name="More">Whether there is more already.</param>
public sealed record ConflictsAnswer(IReadOnlyList<ConflictView> Conflicts, string Cursor, bool More);

/// <summary>A scan that let somebody in although an earlier one had.</summary>
/// <param name="EventId">The later scan, by which the conflict is resolved.</param>
/// <param name="ResolvedTime">When it was marked as dealt with; null while it is open.</param>
public sealed record ConflictView(
    Guid EventId,
    Guid CertificateId,
    string ReaderName,
    DateTimeOffset Time,
    Guid FirstEventId,
    string FirstReaderName,
    DateTimeOffset FirstTime,
    DateTimeOffset? ResolvedTime
);

/// <summary>A certificate as the staff sees it.</summary>
/// <param name="Data">Shown to every reader after a successful check.</param>
/// <param name="Metadata">Kept on the server.</param>
/// <param name="ValidityStart">Not valid before.</param>
/// <param name="ValidityEnd">Not valid from then on.</param>
/// <param name="Version">When this version was signed, seconds since the Unix epoch.</param>
/// <param name="Code">The code that a person can type; null for a token that may not make certificates.</param>
/// <param name="QrcodeUrl">The address of its QR code; null for a token that may not make certificates.</param>
public sealed record CertificateView(
    Guid Uuid,
    IReadOnlyDictionary<string, string> Data,
    IReadOnlyDictionary<string, string> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    long Version,
    bool Revoked,
    string? Code,
    string? QrcodeUrl
);
