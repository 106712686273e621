using Actors.Api.StaffConsole.Components;

namespace Actors.Api.StaffConsole.Tallying.Ticketing;

/// <summary>Applies what staff have changed in an attendee's form to the ticket as it is when they save.</summary>
internal static class AttendeeEdit
{
    /// <exception cref="ProblemException">
    /// An edited field was changed meanwhile, or the ticket was revoked, erased or given to another person.
    /// </exception>
    public static CertificateContent Merge(CertificateInfo shown, CertificateContent entered, CertificateInfo current)
    {
        var hasNewHolder = HolderChangeRules.IsAnotherPerson(TicketOwner.From(shown), TicketOwner.From(current));
        if (hasNewHolder || current.Revoked || current.Erased)
        {
            throw Form.CreateOutdatedException();
        }

        var start = new FormEdit<DateTimeOffset?>(shown.ValidityStart, shown.ValidityStart);
        return new(
            MergePairs(shown.Data, entered.Data, current.Data),
            MergePairs(shown.Metadata, entered.Metadata, current.Metadata),
            start.Merge(entered.ValidityStart, current.ValidityStart),
            current.ValidityEnd
        );
    }

    private static ImmutableArray<TextPair> MergePairs(
        ImmutableArray<TextPair> shown,
        ImmutableArray<TextPair> entered,
        ImmutableArray<TextPair> current
    )
    {
        // The draft has put new fields in their usual position, whereas a merge appends them.
        if (current.SequenceEqual(shown))
        {
            return entered;
        }

        var edit = new FormEdit<Dictionary<string, string>>(ToFields(shown), ToFields(shown));
        return [.. edit.Merge(ToFields(entered), ToFields(current)).Select(pair => new TextPair(pair.Key, pair.Value))];
    }

    private static Dictionary<string, string> ToFields(ImmutableArray<TextPair> pairs) =>
        pairs.DistinctBy(pair => pair.Key).ToDictionary(pair => pair.Key, pair => pair.Value);
}
