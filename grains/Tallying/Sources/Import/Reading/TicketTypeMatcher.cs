using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Asks which ticket type each label in an import file means.</summary>
/// <param name="hasBalances">Whether the file has balances. A new card type then gets the entries in its name.</param>
public sealed class TicketTypeMatcher(EntryRulesHistory history, bool hasBalances = false)
{
    private const string QuestionPrefix = RememberedImport.TypeQuestionPrefix;
    private const string Create = RememberedImport.CreateAnswer;
    private const string NoType = "none";
    private const string ExistingPrefix = "type.";

    /// <summary>The number of labels that are asked about. Further ones get a type of their name.</summary>
    private const int MaxQuestions = EntryRules.MaxTypes;

    private readonly EntryRules _rules = history.GetCurrent();
    private readonly ILookup<string, TicketType> _typesByFoldedName = history
        .GetCurrent()
        .Types.ToLookup(type => Fold(type.Name ?? type.Id), StringComparer.Ordinal);
    private readonly TypeDays _typeDays = new(history.GetCurrent());
    private readonly Dictionary<string, TicketType?> _typesByLabel = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TicketType> _newTypes = new(StringComparer.Ordinal);
    private readonly HashSet<string> _labelsWithoutTicket = new(StringComparer.Ordinal);

    /// <param name="labels">The label of each row.</param>
    public void Ask(QuestionList questions, int column, IEnumerable<string> labels)
    {
        var existing = _rules
            .Types.Select(type => new ImportChoice(ExistingPrefix + type.Id, Verbatim(type.Name ?? type.Id)))
            .ToList();
        foreach (var (label, count) in labels.Where(text => text.Length > 0).CountBy(text => text).Take(MaxQuestions))
        {
            var (first, last) = RuleIds.TraceName(history, label);
            var renamed = first == last ? null : first;
            var match = renamed ?? RuleIds.FindType(_rules, label) ?? last ?? FindSimilar(label);
            var shown = ColumnText.Truncate(label);
            List<ImportChoice> choices =
            [
                .. existing,
                new ImportChoice(NoType, Translatable("No ticket type")),
                new ImportChoice(StatusChoices.Invalid, Translatable("No ticket")),
            ];
            if (match is null)
            {
                choices.Insert(0, new ImportChoice(Create, DescribeCreation(label)));
            }

            // Some shops list a waiting list as a product.
            var defaultAnswer = match is null ? Create : ExistingPrefix + match.Id;
            var isRefusal = match is null && StatusWords.ReadValue(label) > RowStatus.Valid;
            var id = QuestionList.CreateId(QuestionPrefix, label);
            var answer = questions.Ask(
                new ImportQuestion(id, Translatable("Ticket types"), DescribeQuestion(shown, renamed), count, choices)
                {
                    Column = column,
                    Value = shown,
                    Answer = isRefusal || renamed is not null ? null : defaultAnswer,
                    Suggestion = isRefusal ? StatusChoices.Invalid : null,
                }
            );
            Apply(label, answer ?? defaultAnswer);
        }
    }

    /// <summary>Returns whether rows with a label get no ticket, for example because they are merchandise.</summary>
    public bool IsWithoutTicket(string label) => _labelsWithoutTicket.Contains(label);

    /// <summary>Returns the type that a label stands for, which may be a new one, or null for none.</summary>
    public TicketType? Match(string label)
    {
        if (string.IsNullOrWhiteSpace(label))
        {
            return null;
        }

        if (!_typesByLabel.TryGetValue(label, out var type))
        {
            type = RuleIds.FindType(_rules, label) ?? FindSimilar(label) ?? GetNewType(label);
            _typesByLabel.Add(label, type);
        }

        return type;
    }

    /// <param name="renamed">The type that had this name before another took it. A file can mean either.</param>
    private static LocalizableText DescribeQuestion(string label, TicketType? renamed) =>
        renamed is null
            ? Translatable("Type for “{value}”", label)
            : Translatable("Type for “{value}”, the former name of “{type}”", label, renamed.Name ?? renamed.Id);

    /// <summary>Ignores case, accents and spaces, but not signs, because "VIP+" is not "VIP".</summary>
    private static string Fold(string label) =>
        string.Concat(
            label
                .Where(sign => !char.IsWhiteSpace(sign))
                .Select(sign => char.IsLetter(sign) ? NameKey.From($"{sign}") : $"{sign}")
        );

    private TicketType? FindSimilar(string label) => _typesByFoldedName[Fold(label)].FirstOrDefault();

    private TicketType GetNewType(string label)
    {
        var key = Fold(label);
        _newTypes.TryAdd(key, CreateType(label));
        return _newTypes[key];
    }

    private TicketType CreateType(string label)
    {
        var type = _typeDays.Complete(
            new TicketType(RuleIds.FromName(label), TextRules.IsValidName(label) ? label.Trim() : null)
        );
        return hasBalances && PassPreset.SuggestAllowance(type) is { Max: not null } card
            ? card with
            {
                IsPass = true,
            }
            : type;
    }

    private LocalizableText DescribeCreation(string label) =>
        CreateType(label).Windows is null
            ? Translatable("Create this ticket type")
            : Translatable("Create it, valid only on the days in its name");

    private void Apply(string label, string answer)
    {
        if (answer == StatusChoices.Invalid)
        {
            _labelsWithoutTicket.Add(label);
        }

        if (answer != Create)
        {
            var isExisting = answer.StartsWith(ExistingPrefix, StringComparison.Ordinal);
            _typesByLabel[label] = isExisting ? _rules.FindType(answer[ExistingPrefix.Length..]) : null;
        }
    }
}
