using Actors.Privacy;

namespace Actors;

/// <summary>The words for the codes in the histories of one kind of record.</summary>
/// <param name="kinds">The label of each <see cref="HistoryEntry.Kind"/>.</param>
/// <param name="fields">The label of each name in <see cref="HistoryDetails.Fields"/>.</param>
public sealed class HistoryVocabulary(
    IReadOnlyDictionary<string, LocalizableText> kinds,
    IReadOnlyDictionary<string, LocalizableText> fields
)
{
    public LocalizableText GetKindLabel(string kind) => kinds.GetValueOrDefault(kind) ?? Verbatim(kind);

    public LocalizableText GetFieldLabels(IEnumerable<string> names) =>
        JoinWithCommas(names.Select(name => fields.GetValueOrDefault(name) ?? Verbatim(name)));

    /// <summary>Returns the section of a person's export. The names of staff are other people's data.</summary>
    /// <param name="entries">Oldest first.</param>
    public PersonalDataSection Export(IReadOnlyList<HistoryEntry> entries) =>
        new(
            "history",
            Translatable("History"),
            [.. entries.TakeLast(PersonalDataSection.MaxItems).Select(Describe)],
            IsTruncated: entries.Count > PersonalDataSection.MaxItems
        );

    private PersonalDataField[] Describe(HistoryEntry entry)
    {
        var details = entry.Details ?? new();
        var changed = details.Fields ?? [];
        var actor = JsonNamingPolicy.CamelCase.ConvertName(entry.Actor.Kind.ToString());
        return
        [
            new("at", Translatable("When"), entry.At),
            new("kind", Translatable("What"), entry.Kind, GetKindLabel(entry.Kind)),
            new("actor", Translatable("Who"), actor, ActorTexts.GetLabel(entry.Actor.Kind)),
            new("firstDay", Translatable("First day"), details.FirstDay),
            new("lastDay", Translatable("Last day"), details.LastDay),
            new("formerFirstDay", Translatable("Former first day"), details.FormerFirstDay),
            new("formerLastDay", Translatable("Former last day"), details.FormerLastDay),
            new("start", Translatable("Start"), details.Start),
            new("formerStart", Translatable("Former start"), details.FormerStart),
            changed.Length == 0
                ? new("fields", Translatable("Changed fields"), Value: null)
                : new("fields", Translatable("Changed fields"), string.Join(", ", changed), GetFieldLabels(changed)),
            new("reason", Translatable("Reason"), entry.Reason),
        ];
    }
}
