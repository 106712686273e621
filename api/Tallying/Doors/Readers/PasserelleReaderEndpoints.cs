using System.Text.Json.Nodes;
using Actors.Api.Branding;

namespace Actors.Api.Tallying.Doors;

/// <summary>Passerelle's endpoints for readers, and the reader page with its web app manifest.</summary>
internal static class PasserelleReaderEndpoints
{
    private const int MaxShortNameLength = 12;

    public static void MapPasserelleReaders(this IEndpointRouteBuilder app)
    {
        var passerelle = app.MapGroup("/qrcode/{campaign}")
            .AsForeignProtocol()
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
            .WithAuditAction(TallyAudit.SaveReader)
            .Produces<Enveloped<SavedReader>>()
            .WithExample(Examples.SaveReader, Examples.ReaderSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AllowSignedUrls()
            .WithName("passerelleCreateReader")
            .WithSummary("Creates a reader. Anyone with the returned URL can use it.");
        staff
            .MapPost("save-reader/{uuid}", SaveAsync)
            .WithAuditAction(TallyAudit.SaveReader)
            .Produces<Enveloped<SavedReader>>()
            .WithExample(Examples.SaveReader, Examples.ReaderSaved)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .AllowSignedUrls()
            .WithName("passerelleSaveReader")
            .WithSummary("Creates or updates the reader with this UUID.");
        staff
            .MapGet("get-reader/{uuid}", GetAsync)
            .WithAuditAction(TallyAudit.GetReaderLink)
            .Produces<Enveloped<PasserelleReader>>()
            .WithExample(response: Examples.ReaderResponse)
            .AllowSignedUrls()
            .WithName("passerelleGetReader")
            .WithSummary("Returns a reader's settings and permissions.");
        passerelle.MapGet("open-reader/{uuid}", ServeReaderPageAsync).ExcludeFromDescription();
        passerelle
            .MapGet("reader/{uuid}/manifest.webmanifest", GetManifestAsync)
            .LimitAttempts(TallyGuesses.Readers, TallyProblems.ReaderUnknown)
            .ExcludeFromDescription();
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
        return Envelope.Success(new SavedReader(id, ReaderLink.GetUrl(caller, campaign, id)));
    }

    private static async Task<IResult> GetAsync(
        Caller caller,
        ReaderCredentialService credentials,
        string campaign,
        string uuid
    )
    {
        var reader = await credentials.GetReaderAsync(caller, campaign, uuid);
        return Envelope.Success(PasserelleReader.From(reader, ReaderLink.GetUrl(caller, campaign, reader.Id)));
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
}
