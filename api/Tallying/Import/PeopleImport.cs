using Actors.Api.Importing;

namespace Actors.Api.Tallying;

/// <summary>
/// Imports attendees from a file. Each row updates the attendee's existing certificate or creates a new one.
/// </summary>
internal sealed class PeopleImport(
    IGrainFactory grains,
    HolderStore holders,
    ImportBaselineStore baselineStore,
    ImportProgressStore progressStore,
    CertificateSecrets secrets,
    CertificateLinks links,
    PublicOptions organisation,
    BulkLimiter limiter,
    GuessableBarcodeService guessable,
    ReplacementService replacements,
    AuditTrail audit
)
{
    private const int BatchSize = 200;
    private const int MaxConcurrentTransfers = 16;

    /// <summary>The warning for a ticket that the import would revoke if it were asked to.</summary>
    public static readonly ImportProblem CancelledAndBlocked = new(
        "cancelled_blocked",
        Translatable("The ticket is no longer valid in the file, so it is blocked here until you unblock it.")
    );

    private static readonly ImportProblem s_repeatedRow = new(
        "row_repeated",
        Translatable("An earlier row has the same name and email address.")
    );

    private static readonly ImportProblem s_ticketRevoked = new(
        TallyProblems.CertificateRevoked.Code,
        Translatable("This ticket was revoked. The import does not restore it.")
    );

    private static readonly ImportProblem s_ticketErased = new(
        TallyProblems.CertificateErased.Code,
        Translatable(
            "This attendee was erased, so the import does not restore the ticket. If they have registered again, add "
                + "them by hand in the attendee list. Otherwise, remove the row from your file."
        )
    );

    private static readonly ImportProblem s_editedDuringImport = new(
        TallyProblems.CertificateChanged.Code,
        Translatable("This attendee was edited during the import. Import the file again.")
    );

    private static readonly ImportProblem[] s_saveProblems =
    [
        s_ticketRevoked,
        s_ticketErased,
        s_editedDuringImport,
        new(TallyProblems.CampaignUnknown.Code, TallyProblems.CampaignUnknown.Title),
        new(TallyProblems.OtherCampaign.Code, TallyProblems.OtherCampaign.Title),
        new(TallyProblems.CertificateTooLarge.Code, TallyProblems.CertificateTooLarge.Title),
        new(TallyProblems.BarcodeTaken.Code, TallyProblems.BarcodeTaken.Title),
    ];

    private static readonly ImportProblem s_barcodeChanged = new(
        "barcode_changed",
        Translatable(
            "This barcode replaces the attendee’s previous one, which stops working. If it is an additional ticket, "
                + "import a file that lists both."
        )
    );

    private static readonly ImportProblem s_leadingZerosLost = new(
        "barcode_zeros_lost",
        Translatable(
            "The barcode has lost its leading zeros, so the stored one is kept. Import the original file, or new "
                + "tickets may not scan."
        )
    );

    private static readonly ImportProblem s_onHoldLeftOut = new(
        "on_hold",
        Translatable("The ticket is unpaid, pending or blocked in the file. Import it again when it is valid.")
    );

    private static readonly ImportProblem s_onHoldBlocked = new(
        "on_hold_blocked",
        Translatable(
            "The ticket is unpaid, pending or blocked in the file, so it is blocked here until you unblock it."
        )
    );

    private static readonly ImportProblem s_stillBlocked = new(
        "still_blocked",
        Translatable("The ticket is valid in the file, but stays blocked here until you unblock it.")
    );

    private static readonly ImportProblem s_barcodeLost = new(
        "barcode_lost",
        Translatable("This ticket was replaced or transferred, so this barcode is not valid. Only the new ticket is.")
    );

    private static readonly ImportProblem s_barcodeInCell = new(
        "barcode_in_cell",
        Translatable("Another cell of this row contains a barcode. It is left out, because barcodes are secret.")
    );

    private static readonly ImportProblem s_matchedByNameOnly = new(
        "found_by_name",
        Translatable("Matched by name only. If this is a different attendee, add an initial to the name in the file.")
    );

    private static readonly ImportProblem s_sameNameExists = new(
        "namesake",
        Translatable(
            "An attendee with this name already has a ticket. If it is the same attendee, first correct their "
                + "email address in the attendee list."
        )
    );

    private static readonly ImportProblem s_walkInWithSameName = new(
        "walk_in_namesake",
        Translatable(
            "A walk-in has the same name, and keeps a separate ticket. If it is the same attendee, revoke one of the two."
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
        caller.EnsureScope(TallyScopes.Write, slug);
        using var lease = await limiter.AcquireAsync(caller, table.Rows.Count, cancellationToken);
        var plan = await PlanImportAsync(caller, slug, table, cancellationToken);
        var isOffline = await guessable.IsCheckedOfflineAsync(slug);
        if (table.OfflineGuessableBarcodes is { } requested && requested != isOffline)
        {
            caller.EnsureScope(TallyScopes.Admin, slug);
        }

        await audit.AddAccessAsync(caller, slug);
        return CreateResult(table, plan, isOffline);
    }

    /// <summary>Returns how far the campaign's latest import has got, or null if there has been none.</summary>
    public async Task<ImportProgress?> FindProgressAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Write, slug);
        await grains.GetCampaignOrThrowAsync(slug);
        return await progressStore.FindAsync(slug, cancellationToken);
    }

    /// <summary>Imports the rows. To resume an interrupted import, import the same file again.</summary>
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
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Write,
            slug,
            $"{table.Rows.Count} rows",
            async () =>
            {
                using var lease = await limiter.AcquireAsync(caller, table.Rows.Count, cancellationToken);
                var plan = await PlanImportAsync(caller, slug, table, cancellationToken);
                plan.Questions.ThrowIfOpen();

                // Change the setting first, so that readers never receive hashes that the organiser wants to withhold.
                var isOffline = await guessable.IsCheckedOfflineAsync(slug);
                if (table.OfflineGuessableBarcodes is { } requested && requested != isOffline)
                {
                    await guessable.SetCheckedOfflineAsync(caller, slug, requested);
                }

                if (plan.TypesToAdd.Length > 0)
                {
                    await AddTicketTypesAsync(slug, plan.TypesToAdd);
                }

                await SaveRowsAsync(caller, slug, plan, progress);
                return CreateResult(table, plan, isOffline);
            },
            result => string.Join(", ", result.Counts.Select(count => $"{count.Value} {count.Key}".ToLowerInvariant()))
        );

    private static ImportProblem? FindSaveProblem(string code) =>
        Array.Find(s_saveProblems, known => known.Code == code);

    private static bool HasTicketAfterImport(PersonRow row) =>
        row.Result.Outcome
            is ImportOutcome.New
                or ImportOutcome.Updated
                or ImportOutcome.Transferred
                or ImportOutcome.Unchanged
                or ImportOutcome.Blocked;

    /// <param name="wasOffline">Whether guessable barcodes were checked offline before the import.</param>
    private static ImportResult CreateResult(ImportTable table, Plan plan, bool wasOffline)
    {
        var rows = plan.Rows;
        var count = rows.Count(row => row is { IsImported: true, IsBarcodeLost: false, Barcode.IsGuessable: true });
        var isOffline = table.OfflineGuessableBarcodes ?? wasOffline;
        return new(table, rows.ConvertAll(row => row.Result))
        {
            GuessableBarcodes = count == 0 ? null : new GuessableBarcodes(count, isOffline),
            Questions = plan.Questions.Questions,
        };
    }

    private async Task AddTicketTypesAsync(string slug, TicketType[] types)
    {
        var outcome = await grains.GetEntryRulesGrain(slug).ChangeAsync(new EntryRulesChange(TypesToAdd: types));
        if (EntryRulesProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw new ProblemException(problem);
        }
    }

    /// <exception cref="ProblemException">An outage interrupted the import. The problem says what was saved.</exception>
    private async Task SaveRowsAsync(Caller caller, string slug, Plan plan, IProgress<int>? progress)
    {
        var import = await progressStore.StartAsync(slug, plan.Rows.Count, CancellationToken.None);
        var done = 0;
        try
        {
            foreach (var batch in plan.Rows.Chunk(BatchSize))
            {
                await SaveAsync(caller, slug, batch);

                // If this write is lost, the tickets agree with the file, so the next import only repeats it.
                var saved = batch.Where(HasTicketAfterImport);
                await baselineStore.SaveAsync(plan.Baselines.GetChanges(saved), CancellationToken.None);
                await progressStore.UpdateAsync(slug, import, done + batch.Length, CancellationToken.None);
                done += batch.Length;
                progress?.Report(done);
            }
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            var detail = Translatable(
                "An outage interrupted the import. Rows saved: {done} of {total}. Import the same file again to "
                    + "continue. No attendee gets a second ticket.",
                done,
                plan.Rows.Count
            );
            throw new ProblemException(
                Problem.Unavailable,
                detail,
                ("processedRows", done),
                ("rowCount", plan.Rows.Count)
            )
            {
                Cause = exception,
            };
        }
    }

    private async Task SaveAsync(Caller caller, string slug, PersonRow[] rows)
    {
        var changed = rows.Index()
            .Where(row =>
                row.Item.Result.Outcome is ImportOutcome.New or ImportOutcome.Updated or ImportOutcome.Blocked
            )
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
        var import = new BatchImport(grains, secrets, links, caller, Language.English);
        var report = await import.RunAsync(changed.ToAsyncEnumerable(), CancellationToken.None);
        foreach (var (index, code, reason) in report.Refused)
        {
            // The report's messages are already in English. Look up the translatable version, by error code or by row.
            var error = changed.Find(row => row.Line == index)?.Error;
            var problem = FindSaveProblem(code) ?? new ImportProblem(code, error ?? Verbatim(reason));
            rows[index].Result = rows[index].Result.RejectIfProblem(problem);
        }

        await Parallel.ForEachAsync(
            rows.Where(row => row.Result.Outcome is ImportOutcome.Transferred),
            new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrentTransfers },
            async (row, _) => await TransferAsync(caller, slug, row)
        );

        foreach (var row in rows.Where(row => row.Result.Outcome is ImportOutcome.Revoked))
        {
            await audit.DoForCampaignAsync(
                caller,
                TallyScopes.Write,
                slug,
                $"{row.CertificateId}",
                () => grains.GetCertificateGrain(row.CertificateId).RevokeAsync(slug),
                action: "Revoke"
            );
        }
    }

    private async Task TransferAsync(Caller caller, string slug, PersonRow row)
    {
        var body = row.ToCertificateBody();
        if (RequestBodies.GetValidationError(body) is { } error)
        {
            row.Result = row.Result.RejectIfProblem(new(Problem.Invalid.Code, error));
            return;
        }

        var newHolder = new SaveCertificate(
            slug,
            body.Data,
            body.Metadata,
            body.ValidityStart,
            body.ValidityEnd,
            row.ExistingCertificate!.Content,
            new TicketChange(body.Type, Barcodes: row.ListedBarcodes)
        );
        try
        {
            row.CertificateId = await replacements.TransferCertificateAsync(caller, row.CertificateId, newHolder);
        }
        catch (ProblemException exception) when (FindSaveProblem(exception.Problem.Code) is { } problem)
        {
            row.Result = row.Result.RejectIfProblem(problem);
        }
    }

    private async Task<Plan> PlanImportAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        var plan = await CreatePlanAsync(caller, slug, table, cancellationToken);

        // A ticket whose transfer was interrupted looks revoked until its replacement exists.
        var resumed = await FanOut.RunAndCountAsync(
            plan.Rows.FindAll(row => row.Result.Problem == s_ticketRevoked),
            MaxConcurrentTransfers,
            row => grains.GetAttendeeGrain(row.CertificateId).ResumeAsync(),
            cancellationToken
        );
        return resumed == 0 ? plan : await CreatePlanAsync(caller, slug, table, cancellationToken);
    }

    private async Task<Plan> CreatePlanAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        CampaignChecks.EnsureEditable((await grains.GetCampaignOrThrowAsync(slug)).Lifecycle);
        var secret = (TextRules.IsSlug(slug) ? await secrets.FindAsync(slug) : null)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var known = await holders.ListAsync(slug, since: null, cancellationToken);
        var baselines = new ImportBaselines(await baselineStore.ListAsync(slug, cancellationToken), known, secret);
        var needsRules = table.Columns.Any(pair =>
            pair.Value > 0 && (pair.Key.IsDate || pair.Key == AttendeeFields.Type)
        );
        var rules = needsRules
            ? (await grains.GetEntryRulesGrain(slug).GetAsync()).GetCurrent()
            : EntryRules.CreateDefault(organisation.TimeZone);
        var questions = new QuestionList(table);
        var context = CreateContext(table, questions, rules, known, secret);
        var rows = table.Rows.Select(row => new PersonRow(context, row)).ToList();
        var people = WithoutDuplicates(WithoutRepetitions(rows, questions, known, baselines));
        var walkIns = FindWalkIns(known, baselines, secret);
        AttendeeMatcher.Match(people, rows, known, walkIns, baselines, questions, secret);
        var matched = people.FindAll(row => row.Result.Problem is null);
        var mayShowTickets = caller.HasScope(TallyScopes.Read, slug);
        var transfers = new Transfers(known, secret, baselines, questions, mayShowTickets);
        transfers.ResolveNewHolders(matched);
        matched.RemoveAll(IsSkipped);
        new DeskChanges(baselines, questions, mayShowTickets).Resolve(matched);
        transfers.ResolveRemaining(matched);
        matched.RemoveAll(IsSkipped);

        var absent = known
            .Where(holder => !holder.Revoked)
            .ExceptBy(people.Select(row => row.CertificateId), holder => holder.Id)
            .ToLookup(holder => NameKey.From(holder.NameOrEmpty), holder => holder.Id);
        foreach (var row in matched)
        {
            row.Result = DecideOutcome(row, table.RevokeCancelled);
            if (row.Result.Outcome is ImportOutcome.Transferred)
            {
                row.Result = row.Result with { Warnings = row.Result.Warnings.AddRange(transfers.ListWarnings(row)) };
            }

            row.Result = row.Result.WarnIfProblem(GetWarning(row, absent, walkIns));
            if (row.IsImported)
            {
                row.Result = row.Result with { Warnings = row.Result.Warnings.AddRange(row.ListCellWarnings()) };
            }
        }

        return new(rows, PlanTicketTypes(people, context.Types), questions, baselines);
    }

    private static bool IsSkipped(PersonRow row) => row.Result.Outcome is ImportOutcome.Skipped;

    /// <summary>
    /// Returns the certificates that readers added and their replacements, except those that staff have linked to a
    /// row by a ticket number or a barcode.
    /// </summary>
    private static HashSet<Guid> FindWalkIns(
        IReadOnlyList<Holder> known,
        ImportBaselines baselines,
        CertificateSecret secret
    )
    {
        var byId = known.ToDictionary(holder => holder.Id);
        var walkIns = new HashSet<Guid>();
        foreach (var first in known.Where(holder => holder.IsWalkIn))
        {
            for (var link = first; link is not null; link = byId.GetValueOrDefault(secret.GetReplacementId(link.Id)))
            {
                if (link is { Reference: "", Barcodes: null } && baselines.FindIdentity(link.Id) is null)
                {
                    walkIns.Add(link.Id);
                }
            }
        }

        return walkIns;
    }

    /// <summary>Asks the questions whose answers are needed to read the rows.</summary>
    private static ImportContext CreateContext(
        ImportTable table,
        QuestionList questions,
        EntryRules rules,
        IReadOnlyList<Holder> known,
        CertificateSecret secret
    )
    {
        var barcodeColumn = table.Columns[AttendeeFields.Barcode];
        var detector = new BarcodeDetector(table.Rows.Select(row => row[barcodeColumn]), known, secret);
        var screening = new RowScreening(table, questions, StatusChoices.ForTickets, (row, text) =>
            detector.ContainsBarcode(text, row[barcodeColumn]) ? "••••" : text
        );
        GroupRowScreening.Ask(table, questions, screening);
        var typeColumn = table.Columns[AttendeeFields.Type];
        var labels = table
            .Rows.Where(row => typeColumn != barcodeColumn && screening.GetStatus(row) is RowStatus.Valid)
            .Where(row => !detector.ContainsBarcode(row[typeColumn], row[barcodeColumn]))
            .Select(row => row[typeColumn]);
        var types = new TicketTypeMatcher(rules);
        types.Ask(questions, typeColumn, labels);
        return new(table, TimeZones.Find(rules.Event.TimeZone), screening, types, detector, secret);
    }

    /// <summary>
    /// Returns the rows that stand for tickets. Rows with the same name and address and no ticket number may be
    /// namesakes, one buyer's tickets or a mistake, so the user decides.
    /// </summary>
    private static List<PersonRow> WithoutRepetitions(
        List<PersonRow> rows,
        QuestionList questions,
        IReadOnlyList<Holder> known,
        ImportBaselines baselines
    )
    {
        const string Separate = "separate";
        const string Skip = "skip";
        var candidates = rows.FindAll(row => row.TakesPart && row.Result.Problem is null);
        foreach (var same in candidates.Where(row => !row.HasUniqueKey).GroupBy(row => row.Key.Identity))
        {
            foreach (var (index, row) in same.OrderBy(item => !item.IsValidInShop).Index())
            {
                row.Occurrence = index;
            }
        }

        var repeated = candidates.FindAll(row => row is { Occurrence: > 0, IsValidInShop: true });
        if (repeated.Count == 0)
        {
            return candidates;
        }

        var question = new ImportQuestion(
            "repeated",
            Translatable("Repeated rows"),
            Translatable(
                "Rows with the same name and email address as an earlier row, such as {name}",
                repeated[0].Result.Name
            ),
            repeated.Count,
            [
                new ImportChoice(Separate, Translatable("Each row gets a ticket")),
                new ImportChoice(Skip, Translatable("Leave these rows out")),
            ]
        )
        {
            Suggestion = MayHaveBeenSkipped(repeated, known, baselines) ? null : Separate,
        };
        var isSkipped = questions.Ask(question) == Skip;
        foreach (var row in repeated)
        {
            var outcome = isSkipped ? ImportOutcome.Skipped : row.Result.Outcome;
            row.Result = row.Result.WarnIfProblem(s_repeatedRow) with { Outcome = outcome };
        }

        return candidates.FindAll(row => row.Result.Outcome is not ImportOutcome.Skipped);
    }

    /// <summary>
    /// Returns whether a repeated row was never imported although its attendee has a ticket. Answers are not stored, so
    /// suggesting a ticket for it could reverse an earlier decision to leave it out.
    /// </summary>
    private static bool MayHaveBeenSkipped(
        List<PersonRow> repeated,
        IReadOnlyList<Holder> known,
        ImportBaselines baselines
    )
    {
        var imported = known.Select(holder => baselines.FindIdentity(holder.Id)).ToHashSet();
        var ticketCounts = known
            .Where(holder => !holder.Revoked)
            .CountBy(holder => PersonKey.From(holder).Identity)
            .ToDictionary();
        return repeated
            .Where(row => !imported.Contains(baselines.HashIdentity(row)))
            .Where(row => ticketCounts.GetValueOrDefault(row.Key.Identity) <= row.Occurrence)
            .Any(row =>
                ticketCounts.ContainsKey(row.Key.Identity) || imported.Contains(baselines.HashNameAndEmail(row))
            );
    }

    /// <summary>Returns the ticket types to create, and adds a warning to the rows whose type does not fit.</summary>
    private static TicketType[] PlanTicketTypes(List<PersonRow> rows, TicketTypeMatcher types)
    {
        var imported = rows.FindAll(row => row.IsImported);
        var typesToAdd = types.GetTypesToAdd(imported.Select(row => row.Type).OfType<TicketType>());
        var addedIds = typesToAdd.Select(type => type.Id).ToHashSet();
        foreach (var row in imported)
        {
            if (row.Type is { } type && types.IsMissing(type) && !addedIds.Contains(type.Id))
            {
                row.Result = row.Result.WarnIfProblem(s_ticketTypeNotCreated);
            }
        }

        return typesToAdd;
    }

    /// <summary>
    /// Returns one row per ticket, and marks the other rows as duplicates or cancelled. If an attendee has both a
    /// cancelled and a valid ticket, the valid ticket's row is returned.
    /// </summary>
    private static List<PersonRow> WithoutDuplicates(List<PersonRow> rows)
    {
        var firsts = new Dictionary<string, PersonRow>();
        var valid = rows.Where(row => row.IsValidInShop)
            .SelectMany(row => new[] { row.Identity, row.Key.Identity })
            .ToHashSet();
        foreach (var row in rows.OrderBy(row => !row.IsValidInShop))
        {
            var isSuperseded = !row.IsValidInShop && valid.Contains(row.Identity);
            if (!isSuperseded && firsts.TryAdd(row.Identity, row))
            {
                continue;
            }

            if (!row.IsValidInShop)
            {
                var warning = GetConflictWarning(row, firsts.GetValueOrDefault(row.Identity));
                row.Result = row.Result.WarnIfProblem(warning) with { Outcome = ImportOutcome.Cancelled };
            }
            else
            {
                row.Result = row.Result.RejectIfProblem(CreateDuplicateProblem(firsts[row.Identity]));
            }
        }

        return [.. firsts.Values];
    }

    /// <summary>
    /// Returns a warning if the barcode of a cancelled or held row is valid in another row. The valid row wins, because
    /// a shop may reissue a ticket with the same barcode.
    /// </summary>
    private static ImportProblem? GetConflictWarning(PersonRow ignored, PersonRow? used)
    {
        if (ignored.Barcode is null || used is not { IsValidInShop: true })
        {
            return null;
        }

        return new(
            "barcode_status_conflict",
            Translatable(
                "This row is cancelled, unpaid or blocked, but line {line} has the same barcode and is valid, so this "
                    + "row is ignored. Check the ticket in your shop.",
                used.Result.Source.Line
            )
        );
    }

    private static ImportProblem CreateDuplicateProblem(PersonRow first)
    {
        var line = first.Result.Source.Line;
        if (first.Barcode is not null)
        {
            return new("duplicate", Translatable("Same barcode as on line {line}.", line));
        }

        return new("duplicate", Translatable("Same ticket number as on line {line}.", line));
    }

    /// <summary>Returns a warning if the row should be reviewed, otherwise null.</summary>
    /// <param name="notInFile">The tickets that have no row in the file, by their normalised name.</param>
    private static ImportProblem? GetWarning(PersonRow row, ILookup<string, Guid> notInFile, HashSet<Guid> walkIns)
    {
        if (row.KeptValues.Contains(ImportedValue.BlockedKey))
        {
            return null;
        }

        if (row.Status is RowStatus.OnHold)
        {
            return row.Result.Outcome is ImportOutcome.Cancelled ? s_onHoldLeftOut : s_onHoldBlocked;
        }

        if (!row.IsValidInShop && row.Result.Outcome is ImportOutcome.Blocked or ImportOutcome.Unchanged)
        {
            return CancelledAndBlocked;
        }

        if (!row.IsImported)
        {
            return null;
        }

        if (row.IsBarcodeLost)
        {
            return s_barcodeLost;
        }

        ImportProblem? warning = null;
        if (row.ExistingCertificate is { } known)
        {
            warning = GetMatchWarning(row, known);
        }
        else if (notInFile[row.Key.Name].Any(walkIns.Contains))
        {
            warning = s_walkInWithSameName;
        }
        else if (row.Key is { TicketNumber: "", Name: not "" } && notInFile.Contains(row.Key.Name))
        {
            warning = s_sameNameExists;
        }

        return warning ?? (row.HasOmittedCell ? s_barcodeInCell : null);
    }

    private static ImportProblem? GetMatchWarning(PersonRow row, Holder known)
    {
        if (row.IsTransfer)
        {
            return known.Blocked ? s_stillBlocked : null;
        }

        var old = PersonKey.From(known);
        if (old.Name.Length > 0 && row.TakesName && old.Name != row.Key.Name)
        {
            return new("renamed", Translatable("The name was {name}. The ticket stays valid.", known.Name));
        }

        if (row.ReplacesBarcode)
        {
            return s_barcodeChanged;
        }

        if (known.Blocked)
        {
            return s_stillBlocked;
        }

        if (row.HasLostLeadingZeros)
        {
            return s_leadingZerosLost;
        }

        var isEmailMissing = old.Email.Length == 0 || row.Key.Email.Length == 0;
        var isMatchedByNameOnly = !row.IsMatchCertain && old.Identity != row.Key.Identity && isEmailMissing;
        return isMatchedByNameOnly ? s_matchedByNameOnly : null;
    }

    private static ImportRow DecideOutcome(PersonRow row, bool revoke)
    {
        var result = row.Result;
        var known = row.ExistingCertificate;
        if (!row.IsValidInShop)
        {
            if (known is null || known.Revoked || known.Erased)
            {
                return result with { Outcome = ImportOutcome.Cancelled };
            }

            if (row.KeptValues.Contains(ImportedValue.BlockedKey))
            {
                return result with { Outcome = ImportOutcome.Unchanged };
            }

            if (revoke && row.Status is RowStatus.Cancelled)
            {
                return result with { Outcome = ImportOutcome.Revoked };
            }

            // Blocking can be undone, so it needs no confirmation. An import never unblocks, because staff may have
            // blocked the ticket for a reason that the shop does not know.
            return result with
            {
                Outcome = known.Blocked ? ImportOutcome.Unchanged : ImportOutcome.Blocked,
            };
        }

        if (known is { Erased: true })
        {
            return result.RejectIfProblem(s_ticketErased);
        }

        if (known is { Revoked: true })
        {
            return result.RejectIfProblem(s_ticketRevoked);
        }

        // A real barcode can end in zeros too, so the row is only rejected if a working barcode would be lost.
        if (row.ReplacesBarcode && SpreadsheetDamage.LooksRounded(row.BarcodeCell))
        {
            return result.RejectIfProblem(ImportTable.NumberRounded);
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

        if (row.IsTransfer)
        {
            return result with { Outcome = ImportOutcome.Transferred };
        }

        var isUnchanged =
            known.Data.SequenceEqual(body.Data)
            && known.Metadata.SequenceEqual(body.Metadata)
            && known.ValidityStart == body.ValidityStart
            && known.ValidityEnd == body.ValidityEnd
            && (body.Type is null || body.Type == known.Type)
            && !row.SetsBarcode;
        return result with { Outcome = isUnchanged ? ImportOutcome.Unchanged : ImportOutcome.Updated };
    }

    private sealed record Plan(
        List<PersonRow> Rows,
        TicketType[] TypesToAdd,
        QuestionList Questions,
        ImportBaselines Baselines
    );
}
