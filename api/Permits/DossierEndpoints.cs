using System.Collections.Concurrent;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Permits;

/// <summary>Dossiers, for those who have no Kinto bucket, and for the staff.</summary>
internal static class DossierEndpoints
{
    private const int MaxBytes = 64 << 20;
    private const long MaxImportBytes = 8L << 30;
    private const int MaxRefused = 1_000;
    private const int MaxCompared = 1_000_000;
    private const int PageSize = 100;
    private const int MaxPageSize = 1_000;

    private const string Example = """
        {"ds_key":"123-456789","metadata":{"state":"closed","procedure_id":123,"group":{"id":"75","label":"Paris","type":"autorisation"},
        "created_at":1767261600000,"initiated_at":1767261600000,"received_at":1767348000000,"processed_at":1767693600000,"updated_at":1767693600000,
        "instructors_history":["agent@direccte.gouv.fr"]},"ds_data":{"id":456789,"etablissement":{"siret":"12345678900011"},
        "champs":[{"value":"Ada","type_de_champ":{"libelle":"Prénom"}},{"value":"Lovelace","type_de_champ":{"libelle":"Nom"}},
        {"value":"1990-12-10","type_de_champ":{"libelle":"Date de naissance"}},{"value":"Britannique","type_de_champ":{"libelle":"Nationalité"}}],
        "champs_private":[{"value":"2026-01-15","type_de_champ":{"libelle":"Date de début APT"}},{"value":"2026-07-14","type_de_champ":{"libelle":"Date de fin APT"}}],
        "commentaires":[],"instructeurs":["agent@direccte.gouv.fr"],"email":"ada@example.org","archived":false}}
        """;

    public static void MapDossiers(this IEndpointRouteBuilder app)
    {
        var dossiers = app.MapGroup("/api/dossiers");
        dossiers
            .MapPut("{key}", PutAsync)
            .RequireScope(Scopes.PermitsWrite)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes))
            .WithExample(Example)
            .WithName("putDossier")
            .WithSummary(
                "Takes a dossier as the source's records have it. What is missing or cannot be is told by its faults; the same again changes nothing."
            )
            .Produces<SavedDossierBody>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status409Conflict);
        dossiers
            .MapGet("{key}", GetAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("getDossier")
            .WithSummary("What is kept of a dossier, and its alerts.")
            .Produces<DossierBody>()
            .ProducesProblem(StatusCodes.Status404NotFound);
        dossiers
            .MapDelete("{key}", DeleteAsync)
            .RequireScope(Scopes.PermitsWrite)
            .WithName("deleteDossier")
            .WithSummary("Forgets a dossier with its alerts and its permit.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status404NotFound);
        dossiers
            .MapGet("", FaultyAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listFaultyDossiers")
            .WithSummary("Dossiers of which the source said something that cannot be.")
            .Produces<FaultyDossierPage>();
        dossiers
            .MapGet(
                "problems",
                (
                    Caller caller,
                    PermitService permits,
                    [AsParameters] ListQuery query,
                    CancellationToken cancellationToken
                ) => permits.SearchFaultyAsync(caller, query, cancellationToken)
            )
            .RequireScope(Scopes.PermitsRead)
            .WithName("searchFaultyDossiers")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithSummary("Searches dossiers with faults by key and department; sorts by dossier, group or savedAt.");
        dossiers
            .MapPost("{key}/certificate", IssueAsync)
            .RequireScope(Scopes.PermitsWrite)
            .RequireScope(Scopes.TallyWrite)
            .WithName("issuePermit")
            .WithExample("""{"campaign":"permits"}""")
            .WithSummary(
                "Issues the permit as a signed QR code that the readers of a campaign check offline. It is withdrawn with the permit."
            )
            .Produces<IssuedPermitBody>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status409Conflict);
        dossiers
            .MapPost("import", ImportAsync)
            .RequireScope(Scopes.PermitsWrite)
            .WithMetadata(new RequestSizeLimitAttribute(MaxImportBytes))
            .ExpectLongBodies()
            .WithExample(Example.ReplaceLineEndings(""))
            .WithName("importDossiers")
            .WithSummary(
                "Takes dossiers as NDJSON, one a line. What is refused is told with its line, and the others are taken; the same again changes nothing."
            )
            .Produces<ImportReport>()
            .ProducesProblem(StatusCodes.Status408RequestTimeout);
    }

    private static async Task<SavedDossierBody> PutAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        string key
    )
    {
        var dossier = await Bodies.ReadAsync(http, MaxBytes, body =>
        {
            try
            {
                var text = Bodies.CharsetOf(http).TryRead(body, out var utf8)
                    ? utf8
                    : throw new ProblemException(Problem.Malformed, Charset.Unreadable);
                using var document = JsonDocument.Parse(text);
                var (read, wrong) = reader.Read(document.RootElement);
                wrong ??= read!.Key == key ? null : $"ds_key is {read.Key}, but the address says {key}.";
                return wrong is null ? read! : throw new ProblemException(Problem.Invalid, wrong);
            }
            catch (JsonException)
            {
                throw new ProblemException(Problem.Malformed, "The body is no JSON.");
            }
        });
        var status = await permits.SaveDossierAsync(caller, dossier, isBulk: false);
        return status is SaveDossierStatus.Outdated
            ? throw new ProblemException(PermitProblems.Outdated)
            : new SavedDossierBody(status is SaveDossierStatus.Saved, dossier.Faults);
    }

    private static async Task<DossierBody> GetAsync(Caller caller, PermitService permits, string key) =>
        DossierBody.Of(await permits.GetDossierAsync(caller, key));

    private static async Task<IResult> DeleteAsync(Caller caller, PermitService permits, string key)
    {
        await permits.DeleteDossierAsync(caller, key);
        return Results.NoContent();
    }

    private static async Task<FaultyDossierPage> FaultyAsync(
        Caller caller,
        PermitService permits,
        string? after,
        CancellationToken cancellationToken,
        int limit = PageSize,
        bool faulty = true
    )
    {
        if (!faulty)
        {
            throw new ProblemException(Problem.Invalid, "Only those with faults are listed: faulty=true.");
        }

        limit = Math.Clamp(limit, 1, MaxPageSize);
        var page = await permits.ListFaultyAsync(caller, after, limit, cancellationToken);
        return new FaultyDossierPage(page, page.Length < limit ? null : page[^1].Key);
    }

    private static async Task<IssuedPermitBody> IssueAsync(
        Caller caller,
        PermitService permits,
        string key,
        IssuePermitBody body
    )
    {
        var (id, link) = await permits.IssueAsync(caller, key, body.Campaign);
        return new IssuedPermitBody(id, link.QrCodeUrl);
    }

    private static Task<ImportReport> ImportAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        IOptions<PermitOptions> options
    ) => permits.ImportAsync(caller, () => ImportLinesAsync(http, caller, permits, reader, options));

    /// <summary>Lines are taken as they come: however many there are, few are in memory.</summary>
    private static async Task<ImportReport> ImportLinesAsync(
        HttpContext http,
        Caller caller,
        PermitService permits,
        DossierReader reader,
        IOptions<PermitOptions> options
    )
    {
        var counts = new ConcurrentDictionary<SaveDossierStatus, long>();
        var (refused, refusedCount) = (new List<RefusedDossier>(), 0L);
        var (lines, repeated) = (new Dictionary<string, int>(), new List<RepeatedDossier>());
        await FanOut.InOrderAsync(
            ReadAsync(),
            dossier => dossier.Key,
            options.Value.FanOut,
            async dossier =>
                counts.AddOrUpdate(await permits.SaveDossierAsync(caller, dossier, isBulk: true), 1, (_, count) =>
                    count + 1
                ),
            http.RequestAborted
        );
        return new ImportReport(
            Count(SaveDossierStatus.Saved),
            Count(SaveDossierStatus.Unchanged),
            Count(SaveDossierStatus.Outdated),
            refusedCount,
            refused,
            repeated
        );

        long Count(SaveDossierStatus status) => counts.GetValueOrDefault(status);

        async IAsyncEnumerable<Dossier> ReadAsync()
        {
            var charset = Bodies.CharsetOf(http);
            await using var body = await charset.OpenAsync(http.Request.Body, http.RequestAborted);
            await foreach (var line in Lines.ReadAsync(body, MaxBytes, http.HoldBodyBytes, http.RequestAborted))
            {
                var (record, problem) =
                    line.IsTooLong ? (null, $"The line is longer than {MaxBytes >> 20} MiB.")
                    : charset.TryToUtf8(line.Text, out var text) ? Read(text, reader)
                    : (null, Charset.Unreadable);
                if (record is not null)
                {
                    if (
                        lines.Count < MaxCompared
                        && repeated.Count < MaxRefused
                        && !lines.TryAdd(record.Key, line.Number)
                    )
                    {
                        repeated.Add(new RepeatedDossier(line.Number, record.Key, lines[record.Key]));
                    }

                    yield return record;
                }
                else if (++refusedCount <= MaxRefused)
                {
                    refused.Add(new RefusedDossier(line.Number, problem!));
                }
            }
        }
    }

    private static (Dossier? Record, string? Problem) Read(ReadOnlyMemory<byte> line, DossierReader reader)
    {
        try
        {
            using var document = JsonDocument.Parse(line);
            return reader.Read(document.RootElement);
        }
        catch (JsonException)
        {
            return (null, "The line is no JSON object.");
        }
    }
}

/// <summary>What became of a dossier.</summary>
/// <param name="Changed">Whether it said something new.</param>
/// <param name="Faults">What is missing or cannot be.</param>
internal sealed record SavedDossierBody(bool Changed, ImmutableArray<string> Faults);

/// <summary>What is kept of a dossier.</summary>
/// <param name="Dossier">Its key.</param>
/// <param name="Url">Where the staff finds it.</param>
/// <param name="Record">What it says; what applicants wrote is not kept.</param>
/// <param name="Alerts">Its alerts, closed ones too.</param>
/// <param name="SavedAt">When the source last said something new.</param>
/// <param name="NextLook">When the clock alone may add an alert, or null.</param>
/// <param name="Certificate">The uuid of the QR code that was issued for it, or null.</param>
internal sealed record DossierBody(
    string Dossier,
    string Url,
    Dossier Record,
    IReadOnlyList<AlertBody> Alerts,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    Guid? Certificate
)
{
    public static DossierBody Of(DossierInfo found) =>
        new(
            found.Record.Key,
            DossierLinks.Of(found.Record.Key),
            found.Record,
            [.. found.Alerts.Select(AlertBody.Of)],
            found.SavedAt,
            found.NextLook,
            found.Certificate?.Id
        );
}

/// <summary>Dossiers with faults, by their keys.</summary>
/// <param name="Cursor">What to send as <c>after</c> for the next page; null on the last.</param>
internal sealed record FaultyDossierPage(ImmutableArray<FaultyDossier> Items, string? Cursor);

/// <summary>Where a permit is to be checked.</summary>
/// <param name="Campaign">The slug of the campaign whose readers check it.</param>
internal sealed record IssuePermitBody(string Campaign);

/// <summary>A permit as a QR code.</summary>
/// <param name="Uuid">The certificate's uuid.</param>
/// <param name="QrcodeUrl">The address of its picture.</param>
internal sealed record IssuedPermitBody(Guid Uuid, string QrcodeUrl);

/// <summary>What became of an import.</summary>
/// <param name="Saved">Dossiers that said something new.</param>
/// <param name="Unchanged">Dossiers that said the same before.</param>
/// <param name="Outdated">Dossiers of which a later version is known.</param>
/// <param name="RefusedCount">Lines that are no dossier.</param>
/// <param name="Refused">The first 1,000 of these.</param>
/// <param name="Repeated">Lines whose key came before, 1,000 at most, among the first million dossiers. The later counts unless it is outdated.</param>
internal sealed record ImportReport(
    long Saved,
    long Unchanged,
    long Outdated,
    long RefusedCount,
    IReadOnlyList<RefusedDossier> Refused,
    IReadOnlyList<RepeatedDossier> Repeated
);

/// <summary>A line with the key that <paramref name="FirstLine"/> had.</summary>
internal sealed record RepeatedDossier(int Line, string Key, int FirstLine);

/// <summary>A line that is no dossier.</summary>
/// <param name="Line">Its number, from 1.</param>
internal sealed record RefusedDossier(int Line, string Reason);
