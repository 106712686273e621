using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>Gives the people of a file their certificates, and finds those who have one already.</summary>
internal sealed class PeopleImport(
    IGrainFactory grains,
    HolderStore holders,
    CertificateSecrets secrets,
    CertificateLinks links,
    PublicOptions organisation,
    BulkLimiter limiter,
    AuditTrail audit
)
{
    private const int RowsPerStep = 200;

    public static readonly ImportProblem StillValid = new(
        "cancelled_but_valid",
        "The ticket is cancelled, but its code is still valid.",
        "Le billet est annulé, mais son code est encore valable."
    );

    private static readonly ImportProblem s_revoked = new(
        TallyProblems.CertificateRevoked.Code,
        "This person’s code was revoked and stays so.",
        "Le code de cette personne a été révoqué et le reste."
    );

    private static readonly ImportProblem s_ambiguous = new(
        "ambiguous",
        "Several people could be meant. Give each their own mail address or ticket number, in the file and under People.",
        "Plusieurs personnes correspondent. Donnez à chacune son propre courriel ou numéro de billet, dans le fichier et sous Personnes."
    );

    private static readonly ImportProblem s_byName = new(
        "found_by_name",
        "Found by the name alone. If this is somebody else, add an initial to the name in the file.",
        "Personne retrouvée par son seul nom. S’il s’agit d’un homonyme, ajoutez une initiale au nom dans le fichier."
    );

    private static readonly ImportProblem s_namesake = new(
        "namesake",
        "Somebody of this name has a code already. If it is the same person, first correct the address under People.",
        "Une personne de ce nom a déjà un code. Si c’est la même, corrigez d’abord son courriel sous Personnes."
    );

    /// <summary>What an import would do now.</summary>
    public async Task<ImportResult> PreviewAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyWrite);
        using var turn = await limiter.EnterAsync(table.Rows.Count, cancellationToken);
        var rows = await PlanAsync(slug, table, cancellationToken);
        await audit.AddAccessAsync(caller, slug);
        return new(table, rows.ConvertAll(row => row.Result));
    }

    /// <summary>Imports the rows. An import that an outage has ended can be repeated.</summary>
    /// <param name="progress">Receives the number of rows that are done.</param>
    /// <param name="cancellationToken">
    /// Cancels waiting and planning. Once the first row is written the import runs to its end, so that a closed tab
    /// does not leave half of a file imported.
    /// </param>
    public Task<ImportResult> ImportPeopleAsync(
        Caller caller,
        string slug,
        ImportTable table,
        IProgress<int>? progress,
        CancellationToken cancellationToken
    ) =>
        audit.DoAsync(
            caller,
            Scopes.TallyWrite,
            $"{table.Rows.Count} rows",
            async () =>
            {
                using var turn = await limiter.EnterAsync(table.Rows.Count, cancellationToken);
                var rows = await PlanAsync(slug, table, cancellationToken);
                var done = 0;
                foreach (var step in rows.Chunk(RowsPerStep))
                {
                    await SaveAsync(caller, slug, step);
                    progress?.Report(done += step.Length);
                }

                return new ImportResult(table, rows.ConvertAll(row => row.Result));
            },
            result => string.Join(", ", result.Counts.Select(count => $"{count.Value} {count.Key}".ToLowerInvariant()))
        );

    private async Task SaveAsync(Caller caller, string slug, PersonRow[] rows)
    {
        var changed = rows.Index()
            .Where(row => row.Item.Result.Outcome is ImportOutcome.New or ImportOutcome.Updated)
            .Select(row => BatchRow.Of(row.Index, row.Item.Id, row.Item.ToBody(), slug));
        foreach (
            var (index, code, reason) in (
                await new BatchImport(grains, links, caller).RunAsync(
                    changed.ToAsyncEnumerable(),
                    CancellationToken.None
                )
            ).Refused
        )
        {
            rows[index].Result = rows[index]
                .Result.Refuse(code == s_revoked.Code ? s_revoked : new(code, reason, reason));
        }

        foreach (var row in rows.Where(row => row.Result.Outcome is ImportOutcome.Revoked))
        {
            await audit.DoAsync(
                caller,
                Scopes.TallyWrite,
                $"{row.Id}",
                () => grains.GetCertificateGrain(row.Id).RevokeAsync(slug),
                action: "Revoke"
            );
        }
    }

    private async Task<List<PersonRow>> PlanAsync(string slug, ImportTable table, CancellationToken cancellationToken)
    {
        var secret = (Texts.IsSlug(slug) ? await secrets.FindAsync(slug) : null)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var known = await holders.ListAsync(slug, since: null, cancellationToken);
        var rows = table.Rows.Select(row => new PersonRow(table, row, organisation.Zone)).ToList();
        var people = WithoutDuplicates(rows);
        Match(people, known, secret);
        var absent = known
            .Where(holder => !holder.Revoked)
            .ExceptBy(people.Select(row => row.Id), holder => holder.Id)
            .Select(holder => NameKey.Of(holder.Name))
            .ToHashSet();
        foreach (var row in people.Where(row => row.Result.Problem is null))
        {
            row.Result = Decide(row, table.Revoke);
            row.Result = row.Result with { Warning = WarningOf(row, absent) };
        }

        return rows;
    }

    /// <summary>Of somebody who cancelled and bought again, the valid row counts.</summary>
    private static List<PersonRow> WithoutDuplicates(List<PersonRow> rows)
    {
        var firsts = new Dictionary<string, PersonRow>();
        var valid = rows.Where(row => !row.IsCancelled).Select(row => row.Key.Identity).ToHashSet();
        foreach (var row in rows.Where(row => row.Result.Problem is null).OrderBy(row => row.IsCancelled))
        {
            if ((row.IsCancelled && valid.Contains(row.Key.Identity)) || !firsts.TryAdd(row.Key.Identity, row))
            {
                row.Result = row.IsCancelled
                    ? row.Result with
                    {
                        Outcome = ImportOutcome.Cancelled,
                    }
                    : row.Result.Refuse(SameAs(firsts[row.Key.Identity]));
            }
        }

        return [.. firsts.Values];
    }

    private static ImportProblem SameAs(PersonRow first)
    {
        var line = first.Result.Source.Line;
        return first.Key.Reference.Length > 0
            ? new("duplicate", $"Same ticket number as in line {line}.", $"Même numéro de billet qu’à la ligne {line}.")
            : new(
                "duplicate",
                $"Same person as in line {line}. For two codes, give each a ticket number.",
                $"Même personne qu’à la ligne {line}. Pour deux codes, donnez à chacun un numéro de billet."
            );
    }

    /// <summary>By ticket number; else by address and name; else by name, where only one side has an address. Each certificate goes to one row.</summary>
    private static void Match(List<PersonRow> rows, IReadOnlyList<Holder> known, CertificateSecret secret)
    {
        // a replaced code leaves a revoked certificate with the same key
        var candidates = known
            .OrderBy(holder => holder.Revoked)
            .Select(holder => (Holder: holder, Key: PersonKey.Of(holder.Reference, holder.Email, holder.Name)))
            .DistinctBy(one => one.Key)
            .ToList();
        var taken = new HashSet<Guid>();
        var noNumber = candidates.FindAll(one => one.Key.Reference.Length == 0);
        Pair(rows.Where(row => row.Key.Reference.Length > 0), candidates, key => key.Reference);
        foreach (
            var (some, among) in rows.GroupBy(row => row.Key.Reference.Length > 0)
                .Select(group => (group, group.Key ? noNumber : candidates))
        )
        {
            Pair(some.Where(row => row.Key.Name.Length > 0), among, key => $"{key.Email}\n{key.Name}");
        }

        foreach (
            var some in rows.Where(row => !row.IsCancelled)
                .GroupBy(row => (HasNumber: row.Key.Reference.Length > 0, HasEmail: row.Key.Email.Length > 0))
        )
        {
            Pair(
                some,
                (some.Key.HasNumber ? noNumber : candidates).Where(one =>
                    !some.Key.HasEmail || one.Key.Email.Length == 0
                ),
                key => key.Name
            );
        }

        // the uuid follows from the row, so that two imports at once make one certificate, and one whose address was corrected here is found
        var byId = known.ToDictionary(holder => holder.Id);
        foreach (var row in rows.Where(IsOpen))
        {
            row.Id = Enumerable
                .Range(0, int.MaxValue)
                .Select(attempt => secret.IdOf($"{attempt}:{row.Key.Identity}"))
                .First(taken.Add);
            row.Known = byId.GetValueOrDefault(row.Id);
        }

        static bool IsOpen(PersonRow row) => row is { Known: null, Result.Problem: null };

        void Pair(
            IEnumerable<PersonRow> some,
            IEnumerable<(Holder Holder, PersonKey Key)> among,
            Func<PersonKey, string> keyOf
        )
        {
            var free = among
                .Where(one => !taken.Contains(one.Holder.Id))
                .GroupBy(one => keyOf(one.Key), one => one.Holder)
                .ToDictionary(same => same.Key, same => new Queue<Holder>(same));
            var ambiguous = rows.Where(row =>
                    row is { Known: null, IsCancelled: false } && free.ContainsKey(keyOf(row.Key))
                )
                .Select(row => (Key: keyOf(row.Key), row.Key.Email))
                .Distinct()
                .CountBy(one => one.Key)
                .Where(count => count.Value > 1)
                .Select(count => count.Key)
                .Concat(free.Where(one => one.Value.Count(holder => !holder.Revoked) > 1).Select(one => one.Key))
                .ToHashSet();
            foreach (var row in some.Where(IsOpen))
            {
                if (ambiguous.Contains(keyOf(row.Key)))
                {
                    row.Result = row.Result.Refuse(s_ambiguous);
                }
                else if (free.TryGetValue(keyOf(row.Key), out var same) && same.TryDequeue(out var holder))
                {
                    (row.Known, row.Id) = (holder, holder.Id);
                    taken.Add(holder.Id);
                }
            }
        }
    }

    /// <param name="absent">The name keys of those who have a valid code and no row.</param>
    private static ImportProblem? WarningOf(PersonRow row, HashSet<string> absent)
    {
        if (row is not { Known: { } known, Result.Outcome: ImportOutcome.Updated or ImportOutcome.Unchanged })
        {
            return row is { Result.Outcome: ImportOutcome.New, Key.Reference: "" } && absent.Contains(row.Key.Name)
                ? s_namesake
                : null;
        }

        var old = PersonKey.Of(known.Reference, known.Email, known.Name);
        return old.Name != row.Key.Name
                ? new("renamed", $"Takes over the code of {known.Name}.", $"Reprend le code de « {known.Name} ».")
            : old.Identity != row.Key.Identity && (old.Email.Length == 0 || row.Key.Email.Length == 0) ? s_byName
            : null;
    }

    private static ImportRow Decide(PersonRow row, bool revoke)
    {
        var (result, body) = (row.Result, row.ToBody());
        return row.Known switch
        {
            null or { Revoked: true } when row.IsCancelled => result with { Outcome = ImportOutcome.Cancelled },
            _ when row.IsCancelled => revoke
                ? result with
                {
                    Outcome = ImportOutcome.Revoked,
                }
                : result.Refuse(StillValid),
            { Revoked: true } => result.Refuse(s_revoked),
            _ when body.ValidityStart >= body.ValidityEnd => result.Refuse(
                new("date_invalid", "The validity ends before it begins.", "La validité se termine avant de commencer.")
            ),
            _ when !CertificateLimits.Allow(body.Data, body.Metadata) => result.Refuse(
                new(
                    TallyProblems.CertificateTooLarge.Code,
                    "Too much text for one code. Keep fewer columns.",
                    "Trop de texte pour un code. Conservez moins de colonnes."
                )
            ),
            null => result,
            var known
                when known.Data.SequenceEqual(body.Data)
                    && known.Metadata.SequenceEqual(body.Metadata)
                    && (known.ValidityStart, known.ValidityEnd) == (body.ValidityStart, body.ValidityEnd) => result with
            {
                Outcome = ImportOutcome.Unchanged,
            },
            _ => result with { Outcome = ImportOutcome.Updated },
        };
    }
}
