using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>
/// Imports attendees from a file. Each row updates the attendee's existing certificate or creates a new one.
/// </summary>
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
    private const int BatchSize = 200;

    public static readonly ImportProblem CancelledButStillValid = new(
        "cancelled_but_valid",
        Translatable("The ticket is cancelled in the file, but is still valid here.")
    );

    private static readonly ImportProblem s_ticketRevoked = new(
        TallyProblems.CertificateRevoked.Code,
        Translatable("This ticket was revoked. The import does not restore it.")
    );

    private static readonly ImportProblem s_editedDuringImport = new(
        TallyProblems.CertificateChanged.Code,
        Translatable("This attendee was edited during the import. Import the file again.")
    );

    private static readonly ImportProblem[] s_saveProblems =
    [
        s_ticketRevoked,
        s_editedDuringImport,
        new(TallyProblems.CampaignUnknown.Code, TallyProblems.CampaignUnknown.Title),
        new(TallyProblems.OtherCampaign.Code, TallyProblems.OtherCampaign.Title),
        new(TallyProblems.CertificateTooLarge.Code, TallyProblems.CertificateTooLarge.Title),
    ];

    private static readonly ImportProblem s_ambiguousMatch = new(
        "ambiguous",
        Translatable(
            "Several attendees match this row. Give each one their own email address or ticket number, both in "
                + "the file and in the attendee list."
        )
    );

    private static readonly ImportProblem s_matchedByNameOnly = new(
        "found_by_name",
        Translatable("Matched by name only. If this is a different person, add an initial to the name in the file.")
    );

    private static readonly ImportProblem s_sameNameExists = new(
        "namesake",
        Translatable(
            "An attendee with this name already has a ticket. If it is the same person, first correct their "
                + "email address in the attendee list."
        )
    );

    private static readonly ImportProblem s_ticketTypeNotCreated = new(
        EntryRulesProblems.TooManyTicketTypes.Code,
        Translatable(
            "An event can have at most {max} ticket types. This ticket is imported, but its type is not listed in "
                + "the entry rules.",
            EntryRules.MaxTypes
        )
    );

    /// <summary>Returns what an import would do, without saving anything.</summary>
    public async Task<ImportResult> PreviewAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(Scopes.TallyWrite);
        using var lease = await limiter.AcquireAsync(table.Rows.Count, cancellationToken);
        var (rows, _) = await PlanImportAsync(slug, table, cancellationToken);
        await audit.AddAccessAsync(caller, slug);
        return new(table, rows.ConvertAll(row => row.Result));
    }

    /// <summary>Imports the rows. An import that was interrupted by an outage is safe to retry.</summary>
    /// <param name="progress">Receives the number of rows processed so far.</param>
    /// <param name="cancellationToken">
    /// Cancels the import only until the first row is saved. After that the import always finishes, so that closing the
    /// browser tab does not leave a file half imported.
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
                using var lease = await limiter.AcquireAsync(table.Rows.Count, cancellationToken);
                var (rows, typesToAdd) = await PlanImportAsync(slug, table, cancellationToken);
                if (typesToAdd.Length > 0)
                {
                    await AddTicketTypesAsync(slug, typesToAdd);
                }

                var done = 0;
                foreach (var batch in rows.Chunk(BatchSize))
                {
                    await SaveAsync(caller, slug, batch);
                    done += batch.Length;
                    progress?.Report(done);
                }

                return new ImportResult(table, rows.ConvertAll(row => row.Result));
            },
            result => string.Join(", ", result.Counts.Select(count => $"{count.Value} {count.Key}".ToLowerInvariant()))
        );

    private async Task AddTicketTypesAsync(string slug, TicketType[] types)
    {
        var outcome = await grains.GetEntryRulesGrain(slug).ChangeAsync(new EntryRulesChange(TypesToAdd: types));
        if (EntryRulesProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }
    }

    private async Task SaveAsync(Caller caller, string slug, PersonRow[] rows)
    {
        var changed = rows.Index()
            .Where(row => row.Item.Result.Outcome is ImportOutcome.New or ImportOutcome.Updated)
            .Select(row =>
                BatchRow.Create(
                    row.Index,
                    row.Item.CertificateId,
                    row.Item.ToCertificateBody(),
                    slug,
                    row.Item.ExistingCertificate?.Content
                )
            )
            .ToList();
        var import = new BatchImport(grains, links, caller, Language.English);
        var report = await import.RunAsync(changed.ToAsyncEnumerable(), CancellationToken.None);
        foreach (var (index, code, reason) in report.Refused)
        {
            // The report's messages are already in English. Look up the translatable version, by error code or by row.
            var error = changed.Find(row => row.Line == index)?.Error;
            var problem = Array.Find(s_saveProblems, known => known.Code == code)
                ?? new ImportProblem(code, error ?? Verbatim(reason));
            rows[index].Result = rows[index].Result.RejectIfProblem(problem);
        }

        foreach (var row in rows.Where(row => row.Result.Outcome is ImportOutcome.Revoked))
        {
            await audit.DoAsync(
                caller,
                Scopes.TallyWrite,
                $"{row.CertificateId}",
                () => grains.GetCertificateGrain(row.CertificateId).RevokeAsync(slug),
                action: "Revoke"
            );
        }
    }

    private async Task<(List<PersonRow> Rows, TicketType[] TypesToAdd)> PlanImportAsync(
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        var secret = (TextRules.IsSlug(slug) ? await secrets.FindAsync(slug) : null)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var known = await holders.ListAsync(slug, since: null, cancellationToken);
        var rules = PersonRow.NeedsEntryRules(table)
            ? (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent()
            : EntryRules.CreateDefault(organisation.TimeZone);
        var timeZone = TimeZones.Find(rules.Event.TimeZone);
        var types = new TicketTypeMatcher(rules);
        var rows = table.Rows.Select(row => new PersonRow(table, row, timeZone, types)).ToList();
        var people = WithoutDuplicates(rows);
        MatchRowsToCertificates(people, known, secret);
        var absent = known
            .Where(holder => !holder.Revoked)
            .ExceptBy(people.Select(row => row.CertificateId), holder => holder.Id)
            .Select(holder => NameKey.From(holder.Name))
            .ToHashSet();
        foreach (var row in people.Where(row => row.Result.Problem is null))
        {
            row.Result = DecideOutcome(row, table.RevokeCancelled);
            row.Result = row.Result with { Warning = GetWarning(row, absent) };
        }

        return (rows, PlanTicketTypes(people, types));
    }

    /// <summary>Returns the ticket types to create, and adds a warning to the rows whose type does not fit.</summary>
    private static TicketType[] PlanTicketTypes(List<PersonRow> rows, TicketTypeMatcher types)
    {
        var imported = rows.FindAll(row =>
            row.Result.Outcome is ImportOutcome.New or ImportOutcome.Updated or ImportOutcome.Unchanged
        );
        var typesToAdd = types.GetTypesToAdd(imported.Select(row => row.Type).OfType<TicketType>());
        var addedIds = typesToAdd.Select(type => type.Id).ToHashSet();
        foreach (var row in imported)
        {
            if (row.Type is { } type && types.IsMissing(type) && !addedIds.Contains(type.Id))
            {
                row.Result = row.Result with { Warning = row.Result.Warning ?? s_ticketTypeNotCreated };
            }
        }

        return typesToAdd;
    }

    /// <summary>
    /// Returns one row per attendee, and marks the other rows as duplicates or cancelled. If an attendee has both a
    /// cancelled and a valid ticket, the valid ticket's row is returned.
    /// </summary>
    private static List<PersonRow> WithoutDuplicates(List<PersonRow> rows)
    {
        var firsts = new Dictionary<string, PersonRow>();
        var valid = rows.Where(row => !row.IsCancelled).Select(row => row.Key.Identity).ToHashSet();
        foreach (var row in rows.Where(row => row.Result.Problem is null).OrderBy(row => row.IsCancelled))
        {
            var isSuperseded = row.IsCancelled && valid.Contains(row.Key.Identity);
            if (!isSuperseded && firsts.TryAdd(row.Key.Identity, row))
            {
                continue;
            }

            if (row.IsCancelled)
            {
                row.Result = row.Result with { Outcome = ImportOutcome.Cancelled };
            }
            else
            {
                row.Result = row.Result.RejectIfProblem(CreateDuplicateProblem(firsts[row.Key.Identity]));
            }
        }

        return [.. firsts.Values];
    }

    private static ImportProblem CreateDuplicateProblem(PersonRow first)
    {
        var line = first.Result.Source.Line;
        return first.Key.TicketNumber.Length > 0
            ? new("duplicate", Translatable("Same ticket number as on line {line}.", line))
            : new(
                "duplicate",
                Translatable("Same attendee as on line {line}. To issue two tickets, give each a ticket number.", line)
            );
    }

    /// <summary>Matches rows to existing certificates. Each certificate is matched to at most one row.</summary>
    private static void MatchRowsToCertificates(
        List<PersonRow> rows,
        IReadOnlyList<Holder> known,
        CertificateSecret secret
    )
    {
        // A replaced certificate and its replacement have the same ticket number, email address and name. Keep only the
        // one that is not revoked.
        var candidates = known
            .OrderBy(holder => holder.Revoked)
            .Select(holder => (Holder: holder, Key: PersonKey.Create(holder.Reference, holder.Email, holder.Name)))
            .DistinctBy(candidate => candidate.Key)
            .ToList();
        var taken = new HashSet<Guid>();
        var withoutNumber = candidates.FindAll(candidate => candidate.Key.TicketNumber.Length == 0);

        // First, match by ticket number.
        MatchBy(rows.Where(row => row.Key.TicketNumber.Length > 0), candidates, key => key.TicketNumber);

        // Then match by email address and name. Skip pairs in which both the row and the certificate have a ticket
        // number. The first step would have matched them if the numbers were equal.
        foreach (var group in rows.GroupBy(row => row.Key.TicketNumber.Length > 0))
        {
            var hasNumber = group.Key;
            var eligible = hasNumber ? withoutNumber : candidates;
            MatchBy(group.Where(row => row.Key.Name.Length > 0), eligible, key => $"{key.Email}\n{key.Name}");
        }

        // Finally, match by name alone, unless both the row and the certificate have an email address.
        var groups = rows.Where(row => !row.IsCancelled)
            .GroupBy(row => (HasNumber: row.Key.TicketNumber.Length > 0, HasEmail: row.Key.Email.Length > 0));
        foreach (var group in groups)
        {
            var (hasNumber, hasEmail) = group.Key;
            var eligible = hasNumber ? withoutNumber : candidates;
            MatchBy(group, eligible.Where(candidate => !hasEmail || candidate.Key.Email.Length == 0), key => key.Name);
        }

        // Derive the UUID of each unmatched row from its ticket number, or from its email address and name. Two
        // concurrent imports of a file then create the same certificate. A later import also finds it again, even if
        // staff have edited its email address.
        var byId = known.ToDictionary(holder => holder.Id);
        foreach (var row in rows.Where(IsUnmatched))
        {
            row.CertificateId = Enumerable
                .Range(0, int.MaxValue)
                .Select(attempt => secret.GetAttendeeId($"{attempt}:{row.Key.Identity}"))
                .First(taken.Add);
            row.ExistingCertificate = byId.GetValueOrDefault(row.CertificateId);
        }

        static bool IsUnmatched(PersonRow row) => row is { ExistingCertificate: null, Result.Problem: null };

        void MatchBy(
            IEnumerable<PersonRow> rowsToMatch,
            IEnumerable<(Holder Holder, PersonKey Key)> eligible,
            Func<PersonKey, string> keySelector
        )
        {
            var available = eligible
                .Where(candidate => !taken.Contains(candidate.Holder.Id))
                .GroupBy(candidate => keySelector(candidate.Key), candidate => candidate.Holder)
                .ToDictionary(group => group.Key, group => new Queue<Holder>(group));

            // A match is ambiguous if a row fits several unrevoked certificates, or if a certificate fits several rows
            // with different email addresses.
            var sharedByRows = rows.Where(row => row is { ExistingCertificate: null, IsCancelled: false })
                .Select(row => (Key: keySelector(row.Key), row.Key.Email))
                .Where(pair => available.ContainsKey(pair.Key))
                .Distinct()
                .CountBy(pair => pair.Key)
                .Where(count => count.Value > 1)
                .Select(count => count.Key);
            var sharedByCertificates = available
                .Where(pair => pair.Value.Count(holder => !holder.Revoked) > 1)
                .Select(pair => pair.Key);
            var ambiguous = sharedByRows.Concat(sharedByCertificates).ToHashSet();
            foreach (var row in rowsToMatch.Where(IsUnmatched))
            {
                var key = keySelector(row.Key);
                if (ambiguous.Contains(key))
                {
                    row.Result = row.Result.RejectIfProblem(s_ambiguousMatch);
                }
                else if (available.TryGetValue(key, out var queue) && queue.TryDequeue(out var holder))
                {
                    row.ExistingCertificate = holder;
                    row.CertificateId = holder.Id;
                    taken.Add(holder.Id);
                }
            }
        }
    }

    /// <summary>Returns a warning if the row may have been matched incorrectly, otherwise null.</summary>
    /// <param name="namesNotInFile">The normalised names of attendees with a valid certificate but no row in the file.</param>
    private static ImportProblem? GetWarning(PersonRow row, HashSet<string> namesNotInFile)
    {
        if (
            row
            is not { ExistingCertificate: { } known, Result.Outcome: ImportOutcome.Updated or ImportOutcome.Unchanged }
        )
        {
            return
                row is { Result.Outcome: ImportOutcome.New, Key.TicketNumber: "" }
                && namesNotInFile.Contains(row.Key.Name)
                ? s_sameNameExists
                : null;
        }

        var old = PersonKey.Create(known.Reference, known.Email, known.Name);
        if (old.Name != row.Key.Name)
        {
            return new("renamed", Translatable("Takes over the ticket of {name}.", known.Name));
        }

        var isEmailMissing = old.Email.Length == 0 || row.Key.Email.Length == 0;
        return old.Identity != row.Key.Identity && isEmailMissing ? s_matchedByNameOnly : null;
    }

    private static ImportRow DecideOutcome(PersonRow row, bool revoke)
    {
        var result = row.Result;
        var known = row.ExistingCertificate;
        if (row.IsCancelled)
        {
            if (known is null || known.Revoked)
            {
                return result with { Outcome = ImportOutcome.Cancelled };
            }

            return revoke
                ? result with
                {
                    Outcome = ImportOutcome.Revoked,
                }
                : result.RejectIfProblem(CancelledButStillValid);
        }

        if (known is { Revoked: true })
        {
            return result.RejectIfProblem(s_ticketRevoked);
        }

        var body = row.ToCertificateBody();
        if (body.ValidityStart >= body.ValidityEnd)
        {
            return result.RejectIfProblem(
                new("date_invalid", Translatable("The end date must be after the start date."))
            );
        }

        if (!CertificateLimits.AreSatisfiedBy(body.Data, body.Metadata))
        {
            return result.RejectIfProblem(
                new(
                    TallyProblems.CertificateTooLarge.Code,
                    Translatable("Too much text for one ticket. Import fewer columns.")
                )
            );
        }

        if (known is null)
        {
            return result;
        }

        var isUnchanged =
            known.Data.SequenceEqual(body.Data)
            && known.Metadata.SequenceEqual(body.Metadata)
            && known.ValidityStart == body.ValidityStart
            && known.ValidityEnd == body.ValidityEnd
            && (body.Type is null || body.Type == known.Type);
        return result with { Outcome = isUnchanged ? ImportOutcome.Unchanged : ImportOutcome.Updated };
    }
}
