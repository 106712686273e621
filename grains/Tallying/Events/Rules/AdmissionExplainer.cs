namespace Actors.Tallying.Events;

/// <summary>Explains the answer to a simulated entry.</summary>
/// <param name="entry">The entry as <see cref="AdmissionRules.Decide"/> returned it.</param>
/// <param name="visit">The certificate's state in the zone before the entry.</param>
public sealed class AdmissionExplainer(
    EntryRulesHistory history,
    CertificateInfo certificate,
    Scan entry,
    ZoneVisit visit,
    Language language
)
{
    private EntryRules Rules => history.GetAt(entry.Time);

    private Zone ScannedZone => Rules.GetZoneFor(entry.ZoneId, certificate.GetTermsAt(entry.Time));

    private RuleSentences Sentences => new(Rules, language);

    /// <param name="isPast">Whether the entry is in the past, for which the occupancy is not known.</param>
    public string Explain(bool isPast)
    {
        var sentences = new List<string>(GetReasons());
        if (entry.Answer == ScanAnswer.Duplicate && EntryPeriod.Find(Rules, ScannedZone, entry.Time) is { } period)
        {
            sentences.Add(language.L("Next visit: from {date}.", language.FormatLongDate(period.NextDay)));
        }

        if (entry.Answer == ScanAnswer.Admitted && certificate.Note is { } note)
        {
            sentences.Add(language.L("The door must first confirm the note “{note}”.", note));
        }

        if (entry.Answer == ScanAnswer.Admitted && isPast && ScannedZone.RefuseWhenFull)
        {
            sentences.Add(language.L("The capacity is not checked for a time in the past."));
        }

        if (entry.Time < history.GetCurrent().From || entry.Time < certificate.GetTermsChangedAt())
        {
            sentences.Add(
                language.L("This answer uses the rules and the ticket as they were then. They have changed since.")
            );
        }

        return string.Join(' ', sentences);
    }

    private string[] GetReasons()
    {
        var ticket = certificate.GetTermsAt(entry.Time);
        return entry.Answer switch
        {
            ScanAnswer.Revoked => [language.L("The ticket has been revoked or replaced.")],
            ScanAnswer.Blocked => [language.L("The ticket is blocked. You can unblock it on the attendee’s page.")],
            ScanAnswer.Expired =>
            [
                language.L("The ticket is valid only until {time}.", Sentences.FormatEnd(ticket.ValidityEnd!.Value)),
            ],
            ScanAnswer.Early =>
            [
                language.L(
                    "The ticket is valid only from {time}.",
                    Sentences.FormatDateTime(ticket.ValidityStart!.Value)
                ),
            ],
            ScanAnswer.WrongType => [DescribeTicketType(ticket), Sentences.DescribeAllowedTypes(ScannedZone)],
            ScanAnswer.WrongTime => [DescribeTicketType(ticket), Sentences.DescribeType(Rules.FindType(ticket.Type)!)],
            ScanAnswer.Closed => [Sentences.DescribeOpeningTimes(ScannedZone)],
            ScanAnswer.Duplicate => [DescribeEarlierEntries(), Sentences.DescribePolicy(ScannedZone)],
            ScanAnswer.Full =>
            [
                language.N(
                    "The zone is full: its {count} place is taken.",
                    "The zone is full: all {count} places are taken.",
                    ScannedZone.Capacity ?? 0
                ),
            ],
            _ => [DescribeTicketType(ticket), Sentences.DescribeAllowedTypes(ScannedZone), DescribeAdmission()],
        };
    }

    private string DescribeTicketType(TicketTerms ticket) =>
        ticket.Type is { } type
            ? language.L("The ticket’s type is {type}.", AdmissionTexts.GetTypeName(Rules, type))
            : language.L("The ticket has no type.");

    private string DescribeEarlierEntries()
    {
        if (ScannedZone.Policy == EntryPolicy.Limited)
        {
            return language.N(
                "The ticket has already entered {count} time.",
                "The ticket has already entered {count} times.",
                visit.Entries
            );
        }

        var earlier = visit.GetFirstScan(ScannedZone.Policy)!;
        var when = Sentences.FormatDateTime(earlier.Time);
        return earlier.ReaderName.Length > 0
            ? language.L("It was checked in on {time} by {scanner}.", when, earlier.ReaderName)
            : language.L("It was checked in on {time} by staff.", when);
    }

    private string DescribeAdmission() =>
        ScannedZone is { Policy: EntryPolicy.Limited, Max: { } max }
            ? language.L("This would be entry {number} of {max}.", visit.Entries + 1, max)
            : Sentences.DescribePolicy(ScannedZone);
}
