using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Compares a file with a campaign's attendees, and decides what to do with each row.</summary>
internal sealed class ImportPlanner(
    IGrainFactory grains,
    Tickets tickets,
    HolderStore holders,
    ImportBaselineStore baselineStore,
    SpareTickets spareTickets,
    CertificateSecrets secrets,
    PublicOptions organisation
)
{
    private const int MaxConcurrentTransfers = 16;

    public async Task<ImportPlan> PlanImportAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        var plan = await CreatePlanAsync(caller, slug, table, cancellationToken);

        // A ticket whose transfer was interrupted looks revoked until its replacement exists.
        var resumed = await FanOut.RunAndCountAsync(
            plan.Rows.FindAll(row => row.Result.Problem == PersonRowProblems.TicketRevoked),
            MaxConcurrentTransfers,
            row => tickets.FinishReplacementAsync(slug, row.CertificateId),
            cancellationToken
        );
        return resumed == 0 ? plan : await CreatePlanAsync(caller, slug, table, cancellationToken);
    }

    private async Task<ImportPlan> CreatePlanAsync(
        Caller caller,
        string slug,
        ImportTable table,
        CancellationToken cancellationToken
    )
    {
        var secret = (TextRules.IsSlug(slug) ? await secrets.FindAsync(slug) : null)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var known = await holders.ListAsync(slug, since: null, cancellationToken);
        var baselines = new ImportBaselines(await baselineStore.ListAsync(slug, cancellationToken), known, secret);
        var needsRules = table.Columns.Any(pair =>
            pair.Value > 0
            && (pair.Key.IsDate || pair.Key == AttendeeFields.Type || pair.Key == AttendeeFields.EntriesLeft)
        );
        var history = needsRules
            ? await grains.GetEntryRulesGrain(slug).GetAsync()
            : new(Revision: 0, [EntryRules.CreateDefault(organisation.Zone.Id)], HighestLimit: 1);
        var questions = new QuestionList(table);
        var context = CreateContext(table, questions, history, known, secret);
        var rows = table.Rows.Select(row => new PersonRow(context, row)).ToList();
        BookingColumns.ShareBuyers(rows);
        var quantities = new QuantityColumn(table, secret);
        rows = quantities.Expand(rows, questions);
        var people = RepeatedRows.WithoutDuplicates(RepeatedRows.WithoutRepetitions(rows, questions, known, baselines));
        var walkIns = FindWalkIns(known, baselines, secret);
        var mayShowTickets = caller.HasScope(TallyScopes.Read, slug);
        var numbers = PersonalNumbers.Find(table, people, known);
        var persons = new PersonMatcher(numbers, questions, mayShowTickets);
        AttendeeMatcher.Match(people, rows, known, walkIns, baselines, questions, persons, secret);
        var spares = quantities.CancelSpares(rows, known, baselines);
        await spareTickets.KeepUsedAsync(slug, people, spares, cancellationToken);
        rows.AddRange(spares);
        people.AddRange(spares);
        var matched = people.FindAll(row => row.Result.Problem is null);
        var transfers = new Transfers(known, secret, baselines, questions, mayShowTickets);
        transfers.ResolveNewHolders(matched);
        matched.RemoveAll(IsSkipped);
        var differences = new ImportDifferences(context, history.GetCurrent(), mayShowTickets);
        new DeskChanges(baselines, questions, differences).Resolve(matched);
        transfers.ResolveRemaining(matched);
        transfers.KeepOutOfFormerBookings(matched);
        matched.RemoveAll(IsSkipped);

        var notInFile = known
            .Where(holder => !holder.Revoked)
            .ExceptBy(people.Select(row => row.CertificateId), holder => holder.Id)
            .ToList();
        var absent = notInFile.ToLookup(holder => NameKey.From(holder.NameOrEmpty), holder => holder.Id);
        var similar = new SimilarNames(notInFile.Select(holder => holder.NameOrEmpty));
        foreach (var row in matched)
        {
            row.Result = PersonRowOutcomes.DecideOutcome(row, table.RevokeCancelled);
            if (row.Result.Outcome is ImportOutcome.Transferred)
            {
                row.Result = row.Result with { Warnings = row.Result.Warnings.AddRange(transfers.ListWarnings(row)) };
            }

            row.Result = row.Result.WarnIfProblem(PersonRowOutcomes.GetWarning(row, absent, walkIns, similar));
            if (row.IsImported)
            {
                row.Result = row.Result with
                {
                    Warnings = row.Result.Warnings.AddRange(row.ListCellWarnings()),
                    Changes = [.. differences.ListChanges(row)],
                };
                row.Result = row.Result.WarnIfProblem(differences.FindTypeWarning(row));
                BalanceColumn.Apply(row, table, history.GetCurrent());
            }
        }

        var missing = differences.ListMissing(rows, known.Where(holder => !walkIns.Contains(holder.Id)), numbers);
        return new(rows, PlanTicketTypes(people, context.Types), questions, baselines, missing);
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
        EntryRulesHistory history,
        IReadOnlyList<Holder> known,
        CertificateSecret secret
    )
    {
        var exported = new ExportedTickets(table, known);
        table = table with { IsOwnExport = table.Rows.Any(row => exported.Find(row) is not null) };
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
        var types = new TicketTypeMatcher(history, hasBalances: table.Columns[AttendeeFields.EntriesLeft] > 0);
        types.Ask(questions, typeColumn, labels);
        return new(table, TimeZones.Find(history.GetCurrent().Event.TimeZone), screening, types, detector, secret)
        {
            Names = new NameColumns(table, questions, known),
            Exported = exported,
        };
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
                row.Result = row.Result.WarnIfProblem(PersonRowProblems.TicketTypeNotCreated);
            }
        }

        return typesToAdd;
    }
}
