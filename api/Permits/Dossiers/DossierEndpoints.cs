using System.Net.Mime;
using System.Text.Unicode;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Permits;

/// <summary>
/// The endpoints that read and write dossiers. They let API clients supply dossiers without a source.
/// </summary>
internal static class DossierEndpoints
{
    public const int MaxDossierBytes = 64 << 20;
    private const string KeyField = "ds_key";

    private const string Example = """
        {"ds_key":"123-456789","metadata":{"state":"closed","procedure_id":123,
        "group":{"id":"75","label":"Paris","type":"autorisation"},
        "created_at":1767261600000,"initiated_at":1767261600000,"received_at":1767348000000,
        "processed_at":1767693600000,"updated_at":1767693600000,"instructors_history":["agent@direccte.gouv.fr"]},
        "ds_data":{"id":456789,"etablissement":{"siret":"12345678900011"},
        "champs":[{"value":"Ada","type_de_champ":{"libelle":"Prénom"}},
        {"value":"Lovelace","type_de_champ":{"libelle":"Nom"}},
        {"value":"1990-12-10","type_de_champ":{"libelle":"Date de naissance"}},
        {"value":"Britannique","type_de_champ":{"libelle":"Nationalité"}}],
        "champs_private":[{"value":"2026-01-15","type_de_champ":{"libelle":"Date de début APT"}},
        {"value":"2026-07-14","type_de_champ":{"libelle":"Date de fin APT"}}],
        "commentaires":[],"instructeurs":["agent@direccte.gouv.fr"],"email":"ada@example.org","archived":false}}
        """;

    public static void MapDossiers(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/dossiers", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listDossiers")
            .WithAuditAction(PermitAudit.ViewDossiers)
            .WithSummary(
                "Lists dossiers in any state. Search by number or name. Filter by `group` (department), `toCorrect`, "
                    + "or `show`: `submitted`, `pending`, `decided`, `accepted`, `refused` or `dismissed`. The days "
                    + "`from` and `to` bound the decision for the last four, and otherwise the submission. With "
                    + "`pending`, `on` gives the backlog at the end of that day. Sort by `id`, `lastName`, "
                    + "`submittedAt` or `decidedAt`."
            );
        var dossiers = app.MapGroup("/api/dossiers");
        dossiers
            .MapPut("{id}", PutAsync)
            .RequireScope(PermitScopes.Write)
            .WithMetadata(new RequestSizeLimitAttribute(MaxDossierBytes))
            .ReadsBody(typeof(Dictionary<string, JsonElement>), MediaTypeNames.Application.Json)
            .WithExample(Example)
            .WithName("putDossier")
            .WithAuditAction(PermitAudit.SaveDossier)
            .WithSummary(
                "Creates or updates a dossier from a record in the Kinto format, whose `ds_key` is the ID. "
                    + "Missing or invalid data is reported in 'faults'. The request is idempotent. "
                    + "A dossier that was erased or has expired is rejected with `dossier_erased` or `dossier_expired`."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
        dossiers
            .MapGet("{id}", GetAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getDossier")
            .WithAuditAction(PermitAudit.ViewDossiers)
            .WithSummary("Returns a dossier and its alerts.");
        dossiers
            .MapDelete("{id}", DeleteAsync)
            .RequireScope(PermitScopes.Write)
            .WithName("deleteDossier")
            .WithAuditAction(PermitAudit.DeleteDossier)
            .WithSummary(
                "Deletes a dossier, its alerts and its permit, and soon afterwards its copies in emails, webhook "
                    + "deliveries and reports. Unlike an erased dossier, it can be stored again."
            );
        dossiers
            .MapGet("problems", SearchFaultyAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listFaultyDossiers")
            .WithAuditAction(PermitAudit.ViewDossiers)
            .WithSummary(
                "Searches the dossiers that have missing or invalid data, by ID or department. Sort by "
                    + "`id`, `group` or `savedAt`."
            );
        dossiers
            .MapPost("{id}/certificate", IssuePermitAsync)
            .RequireScope(PermitScopes.Write)
            .RequireScope(TallyScopes.Write)
            .WithName("issuePermit")
            .WithAuditAction(PermitAudit.IssueQrCode)
            .WithExample("""{"campaignId":"permits"}""")
            .WithSummary(
                "Issues the permit as a signed QR code that a campaign's readers can verify offline. "
                    + "The QR code is revoked if the permit is withdrawn. Repeating the request returns the same one."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
        dossiers.MapDossierImport();
    }

    private static async Task<Results<Created<SavedDossierResponse>, Ok<SavedDossierResponse>>> PutAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        DossierSourceStore source,
        string id
    )
    {
        var mapping = await source.ReadMappingAsync(http.RequestAborted);
        var dossier = await RequestBodies.ReadAsync(http, MaxDossierBytes, body =>
            ParseBody(RequestBodies.ReadJson(http, body), reader, mapping)
        );
        if (dossier.Key != id)
        {
            throw ProblemException.ForField(
                KeyField,
                Translatable("ds_key is {bodyKey}, but the URL has {urlKey}.", dossier.Key, id)
            );
        }

        var (status, isNew) = await permits.SaveDossierAsync(caller, dossier);
        var refusal = status switch
        {
            SaveDossierStatus.Outdated => PermitProblems.DossierOutdated,
            SaveDossierStatus.Erased => PermitProblems.DossierErased,
            SaveDossierStatus.Expired => PermitProblems.DossierExpired,
            _ => null,
        };
        if (refusal is not null)
        {
            throw new ProblemException(refusal);
        }

        var faults = DossierFaultTexts.Translate(dossier.Faults, http.GetStaffLanguage());
        var saved = new SavedDossierResponse(id, status is SaveDossierStatus.Saved, faults);
        return isNew ? TypedResults.Created($"/api/dossiers/{id}", saved) : TypedResults.Ok(saved);
    }

    private static Dossier ParseBody(ReadOnlyMemory<byte> utf8, DossierReader reader, DossierMapping mapping)
    {
        if (!Utf8.IsValid(utf8.Span))
        {
            throw ProblemException.ForField(
                ProblemException.WholeBody,
                RequestBodies.WrongCharsetMessage,
                Problem.Malformed
            );
        }

        try
        {
            using var document = JsonDocument.Parse(utf8);
            var (dossier, problem) = reader.Read(document.RootElement, mapping);

            // An object is rejected only for its key. Other invalid values become the dossier's faults.
            var field = document.RootElement.ValueKind is JsonValueKind.Object ? KeyField : ProblemException.WholeBody;
            return dossier ?? throw ProblemException.ForField(field, problem!);
        }
        catch (JsonException)
        {
            throw ProblemException.ForField(
                ProblemException.WholeBody,
                Translatable("The body is not valid JSON."),
                Problem.Malformed
            );
        }
    }

    private static async Task<DossierPage> ListAsync(
        HttpContext http,
        Caller caller,
        DossierSearchService dossiers,
        [AsParameters] ListQuery query,
        string? group,
        string? show,
        DateOnly? from,
        DateOnly? to,
        DateOnly? on,
        bool? toCorrect,
        CancellationToken cancellationToken
    )
    {
        DossierSelection? selection = show switch
        {
            null or "" => null,
            "submitted" => DossierSelection.Submitted,
            "pending" => DossierSelection.Pending,
            "decided" => DossierSelection.Decided,
            "accepted" => DossierSelection.Accepted,
            "refused" => DossierSelection.Refused,
            "dismissed" => DossierSelection.Dismissed,
            _ => throw ProblemException.ForField(
                "show",
                Translatable("'show' must be submitted, pending, decided, accepted, refused or dismissed.")
            ),
        };
        var search = new DossierSearch(group, selection, from, to, on, toCorrect is true);
        var page = await dossiers.SearchDossiersAsync(
            caller,
            search,
            query,
            http.GetStaffLanguage(),
            cancellationToken
        );
        return new(page.Items, page.Total, await dossiers.FindCompleteFromAsync(caller, cancellationToken));
    }

    private static async Task<DossierResponse> GetAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierLinkProvider linkProvider,
        string id
    )
    {
        var dossier = await permits.GetDossierAsync(caller, id);
        return DossierResponse.From(dossier, await linkProvider.GetAsync(http.RequestAborted), http.GetStaffLanguage());
    }

    private static async Task<NoContent> DeleteAsync(Caller caller, PermitService permits, string id)
    {
        await permits.DeleteDossierAsync(caller, id);
        return TypedResults.NoContent();
    }

    private static async Task<ListPage<FaultyDossier>> SearchFaultyAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var language = http.GetStaffLanguage();
        var page = await permits.SearchFaultyAsync(caller, query, cancellationToken);
        return page.Select(dossier => dossier with { Faults = DossierFaultTexts.Translate(dossier.Faults, language) });
    }

    private static async Task<Results<Created<IssuedPermitResponse>, Ok<IssuedPermitResponse>>> IssuePermitAsync(
        Caller caller,
        PermitService permits,
        string id,
        IssuePermitRequest body
    )
    {
        var (certificateId, link, isNew) = await permits.IssueAsync(caller, id, body.CampaignId);
        var issued = new IssuedPermitResponse(certificateId, link.QrCodeUrl);
        return isNew
            ? TypedResults.Created($"/api/campaigns/{body.CampaignId}/certificates/{certificateId}", issued)
            : TypedResults.Ok(issued);
    }
}

/// <summary>The result of saving a dossier.</summary>
/// <param name="Changed">False if an identical version was already stored.</param>
/// <param name="Faults">Descriptions of missing or invalid data, in the language of the request.</param>
internal sealed record SavedDossierResponse(string Id, bool Changed, ImmutableArray<string> Faults);

/// <summary>A stored dossier and its alerts.</summary>
/// <param name="Id">The dossier's key in its source, such as <c>123-456789</c>.</param>
/// <param name="Url">The dossier's URL in démarche numérique, or null for a permit that staff entered.</param>
/// <param name="Record">The dossier's data.</param>
/// <param name="Alerts">The open and closed alerts.</param>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="NextLook">
/// When the dossier's alerts will next be re-evaluated, or null if no evaluation is scheduled.
/// </param>
/// <param name="CampaignId">The slug of the campaign that holds the permit's certificate, or null.</param>
/// <param name="CertificateId">The ID of the certificate (QR code) issued for the permit, or null.</param>
internal sealed record DossierResponse(
    string Id,
    string? Url,
    Dossier Record,
    IReadOnlyList<AlertResponse> Alerts,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    string? CampaignId,
    Guid? CertificateId
)
{
    public static DossierResponse From(DossierInfo info, DossierLinks links, Language language) =>
        new(
            info.Record.Key,
            ManualPermits.IsKey(info.Record.Key) ? null : links.GetUrl(info.Record.Key),
            info.Record with
            {
                Faults = DossierFaultTexts.Translate(info.Record.Faults, language),
            },
            [.. info.Alerts.Select(alert => AlertResponse.From(alert, info.Record, links, language))],
            info.SavedAt,
            info.NextLook,
            info.Certificate?.Campaign,
            info.Certificate?.Id
        );
}

/// <summary>A request to issue a permit as a QR code.</summary>
/// <param name="CampaignId">The slug of the campaign whose readers verify the code.</param>
internal sealed record IssuePermitRequest(string CampaignId);

/// <summary>A permit that was issued as a QR code.</summary>
/// <param name="Id">The certificate's ID.</param>
/// <param name="QrcodeUrl">The URL of the QR code image.</param>
internal sealed record IssuedPermitResponse(Guid Id, string QrcodeUrl);
