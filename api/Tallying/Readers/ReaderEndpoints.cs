using System.Text.Json.Nodes;
using Actors.Api.Branding;

namespace Actors.Api.Tallying;

/// <summary>Endpoints that manage readers and serve the reader page and its web app manifest.</summary>
internal static class ReaderEndpoints
{
    // The reader page's colour. The installed app uses it for its splash screen, to avoid a flash at startup.
    private const int MaxShortNameLength = 12;

    public static void MapReaders(this IEndpointRouteBuilder app)
    {
        var passerelle = app.MapGroup("/qrcode/{campaign}")
            .WithMetadata(Envelope.Instance)
            .DisableBodyTimeout()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .WithTags("Readers");
        var staff = passerelle.MapGroup("").RequireCampaignScope(TallyScopes.Write);
        staff
            .MapPost(
                "save-reader",
                (
                    HttpContext http,
                    Caller caller,
                    ReaderCredentialService credentials,
                    EntryRulesLookup rules,
                    string campaign
                ) => SaveAsync(http, caller, credentials, rules, campaign, Guid.NewGuid().ToString())
            )
            .WithExample(Examples.SaveReader, Examples.ReaderSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AllowSignedUrls()
            .WithName("createReader")
            .WithSummary("Creates a reader. Anyone with the returned URL can use it.");
        staff
            .MapPost("save-reader/{uuid}", SaveAsync)
            .WithExample(Examples.SaveReader, Examples.ReaderSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AllowSignedUrls()
            .WithName("saveReader")
            .WithSummary("Creates or updates the reader with this UUID.");
        staff
            .MapGet("get-reader/{uuid}", GetAsync)
            .WithExample(response: Examples.ReaderResponse)
            .AllowSignedUrls()
            .WithName("getReader")
            .WithSummary("Returns a reader's settings and permissions.");
        passerelle.MapGet("open-reader/{uuid}", ServeReaderPageAsync).ExcludeFromDescription();
        passerelle
            .MapGet("reader/{uuid}/manifest.webmanifest", GetManifestAsync)
            .LimitAttempts(TallyGuesses.Readers, TallyProblems.ReaderUnknown)
            .ExcludeFromDescription();
        MapReaderManagement(
            app.MapGroup("/api/campaigns/{slug}").WithTags("Readers").ProducesProblem(StatusCodes.Status404NotFound)
        );
    }

    private static void MapReaderManagement(RouteGroupBuilder campaign)
    {
        campaign
            .MapGet(
                "readers",
                (
                    Caller caller,
                    ReaderService readers,
                    string slug,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => readers.ListReadersAsync(caller, slug, query, cancellationToken)
            )
            .RequireCampaignScope(TallyScopes.Read)
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithName("listReaders")
            .WithSummary("Lists a campaign's readers.")
            .WithDescription(
                "Each item says when the reader was last online and how many scans it has yet to upload. Sort by "
                    + "`name`, `lastSeen` or `scans`."
            );
        campaign
            .MapPost("readers", (Caller caller, ReaderService readers, string slug, ReaderSettings body, Guid? uuid) =>
                readers.AddReaderAsync(caller, slug, body, uuid)
            )
            .RequireCampaignScope(TallyScopes.Write)
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("addReader")
            .WithSummary("Creates a reader. The campaign's settings determine which attendee data it can see.")
            .WithDescription("To make the request idempotent, generate a random UUID and pass it as `uuid`.");
        var one = campaign.MapGroup("readers/{readerId}").RequireCampaignScope(TallyScopes.Write);
        one.MapPut("", (Caller caller, ReaderService readers, string slug, string readerId, ReaderSettings body) =>
                readers.UpdateReaderAsync(caller, slug, readerId, body)
            )
            .ProducesValidationProblem()
            .WithName("updateReader")
            .WithSummary("Sets a reader's name, gate, direction, zone and rights.");
        one.MapGet("link", (Caller caller, ReaderService readers, string slug, string readerId) =>
                readers.GetReaderLinkAsync(caller, slug, readerId)
            )
            .WithName("getReaderLink")
            .WithSummary("Returns the URL that opens the reader on a phone.");
        one.MapPost("end", (Caller caller, ReaderService readers, string slug, string readerId) =>
                readers.EndReaderAsync(caller, slug, readerId)
            )
            .WithName("endReader")
            .WithSummary("Expires a reader immediately.");
        one.MapPost("reopen", (Caller caller, ReaderService readers, string slug, string readerId) =>
                readers.ReopenReaderAsync(caller, slug, readerId)
            )
            .WithName("reopenReader")
            .WithSummary("Reactivates an expired reader.");
        one.MapPost("replace", (Caller caller, ReaderService readers, string slug, string readerId) =>
                readers.ReplaceReaderAsync(caller, slug, readerId)
            )
            .WithName("replaceReader")
            .WithSummary("Replaces a reader whose phone or URL was lost.")
            .WithDescription("The old reader expires immediately. The new reader has the same settings and a new URL.");
    }

    private static async Task<IResult> SaveAsync(
        HttpContext http,
        Caller caller,
        ReaderCredentialService credentials,
        EntryRulesLookup rules,
        string campaign,
        string uuid
    )
    {
        var timeZone = await rules.GetTimeZoneAsync(campaign);
        var body = await TemplateBodies.BindAsync<ReaderBody>(http, RequestBodies.MaxEntityBytes, timeZone);
        var id = await credentials.SaveReaderAsync(caller, campaign, uuid, body);
        return Envelope.Success(new { Uuid = id, Url = GetUrl(caller, campaign, id) });
    }

    private static async Task<IResult> GetAsync(
        Caller caller,
        ReaderCredentialService credentials,
        string campaign,
        string uuid
    )
    {
        var reader = await credentials.GetReaderAsync(caller, campaign, uuid);
        return Envelope.Success(
            new
            {
                Uuid = reader.Id,
                Url = GetUrl(caller, campaign, reader.Id),
                reader.Name,
                ReadableMetadatas = string.Join(',', reader.ReadableMetadata),
                EnableTallying = reader.Tally,
                reader.OfflineRoster,
                reader.Gate,
                Direction = WireNames.Format(reader.Direction),
                ValidityStart = Times.Format(reader.ValidityStart),
                ValidityEnd = Times.Format(reader.ValidityEnd),
                Zone = reader.ZoneId,
                Supervisor = reader.Supervisor is true,
                WalkIns = reader.WalkIns is true,
            },
            SnakeJson.Options
        );
    }

    /// <summary>
    /// Serves the reader page. The page is served even for an unknown or expired reader, because it displays the error
    /// in the user's language.
    /// </summary>
    private static async Task<IResult> ServeReaderPageAsync(
        HttpContext http,
        ReaderCredentialService credentials,
        BrandedPages pages,
        SnapshotKeyLookup keys,
        SnapshotCache snapshots,
        TimeProvider time,
        string campaign,
        string uuid
    )
    {
        if (await pages.FindAsync("reader.html", http.RequestAborted) is not { } shell)
        {
            return TallyProblems.ReaderUnknown.ToResult();
        }

        var reader = await credentials.FindReaderAsync(campaign, uuid);
        var known = reader is not null;
        if (!known && await http.CountFailedAttemptAsync(TallyGuesses.Readers) is { } wait)
        {
            return http.CreateTooManyAttemptsResult(wait);
        }

        // Only a new phone requests the page. Building its snapshot takes about as long as loading the page does.
        if (reader is not null && ReaderRules.GetValidityStatus(reader, time.GetUtcNow()) == ReaderStatus.Usable)
        {
            snapshots.Prepare(await keys.GetAsync(reader, http.RequestAborted));
        }

        http.Response.StatusCode = known ? StatusCodes.Status200OK : StatusCodes.Status404NotFound;
        return Results.Bytes(shell.Content, BrandedPages.HtmlContentType);
    }

    private static async Task<IResult> GetManifestAsync(
        ReaderCredentialService credentials,
        OrganisationProvider organisation,
        string campaign,
        string uuid
    )
    {
        if (await credentials.FindReaderAsync(campaign, uuid) is not { } reader)
        {
            return TallyProblems.ReaderUnknown.ToResult();
        }

        var path = $"/qrcode/{campaign}/open-reader/{reader.Id}";
        var shortName =
            reader.Name.Length > MaxShortNameLength ? reader.Name[..MaxShortNameLength].TrimEnd() : reader.Name;
        var manifest = new JsonObject
        {
            ["id"] = path,
            ["name"] = reader.Name,
            ["short_name"] = shortName,
            ["start_url"] = path,
            ["scope"] = "/",
            ["display"] = "standalone",
            ["orientation"] = "any",
        };
        return Results.Bytes(WebAppManifest.Complete(manifest, organisation.Current), WebAppManifest.ContentType);
    }

    public static string GetUrl(Caller caller, string campaign, Guid reader) =>
        $"{caller.BaseUrl}/qrcode/{campaign}/open-reader/{reader}";
}
