using System.Diagnostics.CodeAnalysis;
using Actors.Importing;
using FsCheck;
using FsCheck.Fluent;
using static Actors.Tallying.Tests.Rules.ImportGenerators;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Checks imports on generated histories. Set <c>IMPORT_RUNS</c> for more runs, with a random seed.</summary>
[Slow]
public sealed class ImportPropertyTests
{
    private const int DefaultRuns = 100;

    /// <summary>The outcomes of the plans that a property has checked.</summary>
    private readonly HashSet<ImportOutcome> _reached = [];

    /// <summary>The column that all versions of a list have, and those that only some have.</summary>
    public static TheoryData<string, string[]> ListsWithIdentifiers =>
        new() { { Number, [Barcode, Order, Quantity] }, { Barcode, [Order, Quantity] } };

    public static TheoryData<string, string[]> OtherLists =>
        new()
        {
            { Name, [] },
            { Quantity, [] },
            { Order, [Quantity] },
            { Name, [Number, Barcode, Order, Quantity] },
        };

    /// <summary>Three properties share one test, because importing a history takes most of its time.</summary>
    [Theory]
    [MemberData(nameof(ListsWithIdentifiers))]
    [MemberData(nameof(OtherLists))]
    public void Import_OfAnyHistory_AddsNoSilentSecondTicket_AndCanBeRepeatedAndUndone(
        string required,
        string[] optional
    )
    {
        var secondTickets = 0;
        CheckAll(required, optional, history =>
        {
            var target = history.CreateEvent();
            var before = ListUnrevoked(target).ConvertAll(ticket => target.Tickets[ticket.Id]);

            var plan = Import(target, history.LastFile);

            secondTickets += AssertNoSecondTicketIsSilent(target, plan);
            AssertSameFileChangesNothing(required, history, target, plan);
            AssertUndoRestoresEveryValue(target, before);
        });
        Assert.NotEqual(0, secondTickets);
    }

    [Theory]
    [MemberData(nameof(ListsWithIdentifiers))]
    [SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
    public void Import_ShuffledRowsWithIdentifiers_HasTheSameOutcomes(string required, string[] optional) =>
        CheckAll(required, optional, history =>
        {
            // A ticket that staff reissue loses its barcode. Without a number, it goes to the first row with its name.
            history = required is Barcode ? history.WithoutReissues() : history;
            var rows = history.LastFile.Rows.ToArray();
            new Random(history.Seed).Shuffle(rows);

            Assert.Equal(ListResults(history.LastFile), ListResults(history.LastFile with { Rows = [.. rows] }));

            List<string> ListResults(GeneratedFile file)
            {
                var target = history.CreateEvent();
                var outcomes = Import(target, file)
                    .Rows.Select(row =>
                        $"{Describe(row)} {row.CertificateId} {string.Join(';', row.Result.Source.Cells)}"
                    );
                var tickets = target.Tickets.List().Select(ticket => ColumnTypes.ToJson(ticket));
                return [.. outcomes.Concat(tickets).Order(StringComparer.Ordinal)];
            }
        });

    [Theory]
    [InlineData(null)]
    [InlineData(CorrectedList.Number)]
    [InlineData(CorrectedList.Quantity)]
    public void Import_AfterRandomCorrections_EqualsTheFile_AndCanBeUndone(string? lastColumn)
    {
        const int Seeds = 40;
        const int Versions = 4;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var list = new CorrectedList(seed, lastColumn);
            var target = new SimulatedEvent();
            var history = new StringBuilder($"Seed {seed}");
            for (var version = 0; version < Versions; version++)
            {
                var before = ListUnrevoked(target);
                ImportList(target, list);
                AssertUndoRestoresEveryValue(target, before);

                var plan = ImportList(target, list);

                history.Append(CultureInfo.InvariantCulture, $"\n{list}\n{Describe(plan)}");
                AssertEqualsList(target, list, $"{history}");
                Assert.False(ImportList(target, list).Rows.Any(ChangesATicket), $"A repetition changes: {history}");
                list.Correct();
            }
        }
    }

    private static ImportPlan ImportList(SimulatedEvent target, CorrectedList list)
    {
        var table = SimulatedEvent.CreateTable(list.ListLines()) with
        {
            Answers = CorrectedList.Answers,
            MetadataColumns = [CorrectedList.KeptColumn],
        };
        var plan = target.Plan(table);
        target.Apply(plan);
        return plan;
    }

    private static void AssertEqualsList(SimulatedEvent target, CorrectedList list, string history)
    {
        var zone = TimeZones.Find(SimulatedEvent.TimeZoneId);
        (string Header, Func<CertificateInfo, string?> Read)[] columns =
        [
            (CorrectedList.Number, ticket => ticket.Reference),
            (CorrectedList.Name, ticket => ticket.NameOrEmpty),
            (CorrectedList.Email, ticket => ticket.Recipient),
            (CorrectedList.Company, ticket => ticket.ReadHolder().Company),
            (CorrectedList.Type, ticket => target.Rules.FindType(ticket.Type)?.Name),
            (CorrectedList.Diet, ticket => ticket.Metadata.GetField(CorrectedList.Diet)),
            (CorrectedList.End, ticket =>
                ticket.ValidityEnd is { } end ? ImportedValue.FormatLimit(end, zone, isEnd: true) : ""
            ),
        ];
        var expected = list.ListTickets(Array.ConvertAll(columns, column => column.Header));
        var actual = ListUnrevoked(target)
            .Where(ticket => !ticket.Blocked)
            .Select(ticket => string.Join('|', columns.Select(column => column.Read(ticket))))
            .Order(StringComparer.Ordinal)
            .ToList();
        Assert.True(
            expected.SequenceEqual(actual, StringComparer.Ordinal),
            $"{history}\nValid tickets:\n{string.Join('\n', actual)}"
        );
    }

    /// <returns>The number of second tickets.</returns>
    private static int AssertNoSecondTicketIsSilent(SimulatedEvent target, ImportPlan plan)
    {
        var secondTickets = 0;
        var valid = target.Tickets.List().FindAll(ticket => ticket.CanBeIssued);
        foreach (var row in plan.Rows.Where(row => row.Result is { Outcome: ImportOutcome.New, Name: not "" }))
        {
            var added = valid.Single(ticket => ticket.Id == row.CertificateId);
            foreach (var other in valid.Where(other => other.Id != added.Id && HaveSameHolder(added, other)))
            {
                secondTickets++;
                var otherRow = plan.Rows.FirstOrDefault(listed =>
                    listed.BecomesBaseline && target.Tickets.FindCurrent(listed.CertificateId).Id == other.Id
                );
                var isCounted = otherRow is not null && (row.HasUniqueKey || row.Incoming.Quantity is not null);
                Assert.True(
                    AreTwoPurchases(added, other)
                        || isCounted
                        || Warns(row)
                        || (otherRow is not null && Warns(otherRow)),
                    $"Line {row.Result.Source.Line} silently adds a second ticket: {Describe(plan)}"
                );
            }
        }

        return secondTickets;

        static bool Warns(PlannedRow row) =>
            row.Result.Warnings.Any(warning => warning.Code is "namesake" or "row_repeated");
    }

    private static void AssertSameFileChangesNothing(
        string required,
        ImportHistory history,
        SimulatedEvent target,
        ImportPlan first
    )
    {
        var second = history.LastFile.PlanAgain(target, first);

        // Without identifiers, a row that found no ticket among its namesakes can find one once the others have
        // taken theirs. Only the rows with that name are exempt.
        var hasIdentifiers =
            required is Number || (required is Barcode && !history.Files.Exists(file => file.FollowsAReissue));
        var isMatchedByName = !hasIdentifiers && history.Files.Count > 1;
        var unsettled = first
            .Rows.Where(row => isMatchedByName && IsUnsettled(row))
            .Select(row => row.Key.Name)
            .ToList();
        Assert.False(
            second.Rows.Any(row => ChangesATicket(row) && !unsettled.Contains(row.Key.Name)),
            $"First: {Describe(first)}\nSecond: {Describe(second)}"
        );
    }

    private static void AssertUndoRestoresEveryValue(SimulatedEvent target, List<CertificateInfo> before)
    {
        var validBarcodes = ListUnrevoked(target).SelectMany(ticket => ticket.Barcodes ?? []).ToList();

        Assert.DoesNotContain(UndoOutcome.Edited, target.Undo());

        Assert.Equal(before.Count, ListUnrevoked(target).Count);
        foreach (var former in before)
        {
            // A revocation is final, so such a ticket comes back with a new UUID, and without revoked barcodes.
            var current = target.Tickets.FindCurrent(former.Id);
            var barcodes = current.Id == former.Id ? former.Barcodes : former.Barcodes?.Intersect(validBarcodes);
            Assert.Equal(barcodes ?? [], current.Barcodes ?? []);
            Assert.Equal(DescribeValues(former), DescribeValues(current));
        }
    }

    private static bool ChangesATicket(PlannedRow row) =>
        row.Result.Outcome is ImportOutcome.New || row.Action is not ImportAction.Match;

    private static bool IsUnsettled(PlannedRow row) =>
        row.Result.Outcome is ImportOutcome.Refused or ImportOutcome.Cancelled;

    private static bool HaveSameHolder(CertificateInfo one, CertificateInfo other) =>
        NameKey.AreSame(one.NameOrEmpty, other.NameOrEmpty) && one.Recipient == other.Recipient;

    /// <summary>Returns whether the files themselves say so, with two ticket numbers, barcodes or orders.</summary>
    private static bool AreTwoPurchases(CertificateInfo one, CertificateInfo other)
    {
        return Differ(one.Reference, other.Reference)
            || Differ(one.Barcodes?[0].Value, other.Barcodes?[0].Value)
            || Differ(one.Booking?.Reference, other.Booking?.Reference);

        static bool Differ(string? first, string? second) => first?.Length > 0 && second?.Length > 0 && first != second;
    }

    private static List<CertificateInfo> ListUnrevoked(SimulatedEvent target) =>
        target.Tickets.List().FindAll(ticket => !ticket.Revoked);

    private static string DescribeValues(CertificateInfo ticket) =>
        ColumnTypes.ToJson(
            new
            {
                Content = ticket.GetContent(),
                Terms = ticket.GetCurrentTerms(),
                ticket.Note,
                ticket.Booking,
            }
        );

    private static string Describe(PlannedRow row)
    {
        var problems = row.Result.Warnings.Prepend(row.Result.Problem).OfType<ImportProblem>();
        return string.Join(' ', problems.Select(problem => problem.Code).Prepend($"{row.Result.Outcome}"));
    }

    private static string Describe(ImportPlan plan)
    {
        var rows = plan.Rows.Select(row =>
            $"{row.Result.Source.Line} {Describe(row)} {row.CertificateId.ToString()[..4]}"
        );
        var answers = plan
            .Questions.Where(question => question.Value is null)
            .Select(question => $"{question.Id}:{question.Answer}");
        return string.Join(", ", rows.Concat(answers));
    }

    private ImportPlan Import(SimulatedEvent target, GeneratedFile file)
    {
        var plan = file.PlanFor(target);
        target.Apply(plan);
        _reached.UnionWith(plan.Rows.Select(row => row.Result.Outcome));
        return plan;
    }

    private void CheckAll(string required, string[] optional, Action<ImportHistory> assert)
    {
        var config = Config.QuickThrowOnFailure.WithQuietOnSuccess(true);
        config = int.TryParse(Environment.GetEnvironmentVariable("IMPORT_RUNS"), out var runs)
            ? config.WithMaxTest(runs)
            : config.WithMaxTest(DefaultRuns).WithReplay(1, 0x9E3779B97F4A7C15);
        Check.One(config, Prop.ForAll(CreateHistories(required, optional), assert));

        // The property would hold trivially if the generated files were refused or never matched a ticket.
        var expected = Enum.GetValues<ImportOutcome>()
            .Except([ImportOutcome.Undecided, ImportOutcome.Skipped])
            .ToHashSet();
        if (required is not (Number or Barcode))
        {
            expected.Remove(ImportOutcome.Transferred);
        }

        Assert.Superset(expected, _reached);
    }
}
