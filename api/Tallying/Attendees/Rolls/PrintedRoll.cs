namespace Actors.Api.Tallying.Attendees;

/// <summary>The texts and columns of a printed roll. <see cref="RollPdf"/> lays them out.</summary>
internal sealed record PrintedRoll(
    string EventName,
    RollFilter Filter,
    IReadOnlyList<string> DetailKeys,
    IReadOnlyList<PrintedRollLine> Lines,
    Language Language
)
{
    /// <summary>The PDF is built in memory. This is already more than 200 pages.</summary>
    public const int MaxLines = 5_000;

    /// <summary>More columns would leave no room to sign.</summary>
    public const int MaxDetails = 4;

    private const int MaxSummarisedTypes = 6;

    public static LocalizableText TooManyLines =>
        Translatable(
            "A printed list can have at most {max} names. Print one ticket type at a time, or export the attendees.",
            MaxLines
        );

    public static LocalizableText TooManyDetails => Translatable("Choose at most {max} details.", MaxDetails);

    public string Title => Join(Language.L("Attendance list"), EventName);

    /// <summary>Says which roll this is, and how many attendees it has.</summary>
    public string Subtitle =>
        Join(
            RollTexts.FindZoneName(Language, Filter.Rules, Filter.Zone.Id),
            DescribePeriod(),
            Filter.Type is null ? null : GetTypeName(Filter.Type),
            Count(Lines)
        );

    /// <summary>The counts by ticket type, such as a meeting needs for its quorum.</summary>
    public string TypeSummary
    {
        get
        {
            var types = Lines.GroupBy(line => line.Attendee.Type).OrderByDescending(type => type.Count()).ToList();
            return types.Count is > 1 and <= MaxSummarisedTypes
                ? Join([.. types.Select(type => $"{GetTypeName(type.Key)} ({Count([.. type])})")])
                : "";
        }
    }

    public string Footer
    {
        get
        {
            var now = TimeZones.Find(Filter.Rules.Event.TimeZone).ToLocalTime(Filter.Now);
            return Language.L(
                "As of {date}, {time}. Scans that a phone has not sent yet are not included.",
                Language.FormatLongDate(DateOnly.FromDateTime(now)),
                Language.FormatTime(TimeOnly.FromDateTime(now))
            );
        }
    }

    /// <summary>A full list has no status column until an attendee is present, or if it is printed ahead.</summary>
    private bool ShowsStatus =>
        Filter.State is not null
        || Filter.IsHeadCount
        || (Filter.ChosenPeriod is null && Lines.Any(line => line.State != RollStates.Missing));

    public List<RollColumn> ListColumns()
    {
        List<RollColumn> columns = [new(Language.Translate(AttendanceHeaders.Name), Weight: 2, GetName)];
        if (Filter.Type is null && Lines.Any(line => line.Attendee.Type is not null))
        {
            columns.Add(new(Language.L("Ticket type"), Weight: 1, line => GetTypeName(line.Attendee.Type)));
        }

        foreach (var (index, key) in DetailKeys.Index())
        {
            columns.Add(new(AttendanceLabels.GetFieldLabel(key, Language), Weight: 1.4, line => line.Details[index]));
        }

        if (Filter.IsHeadCount)
        {
            var status = Language.Translate(AttendanceHeaders.Status);
            columns.Add(new(status, Weight: 1.7, line => RollTexts.GetHeadCountLabel(Language, line.State)));
            columns.Add(new(Language.L("Last scan"), Weight: 2.4, DescribeLastSeen));
        }
        else if (ShowsStatus)
        {
            columns.Add(new(Language.Translate(AttendanceHeaders.Status), Weight: 1, line => GetStatus(line.Attendee)));
        }

        columns.Add(new(Language.P("attendance list", "Signature"), Weight: 2, _ => ""));
        return columns;
    }

    private static string Join(params string?[] parts) => string.Join(" · ", parts.OfType<string>());

    private string GetTypeName(string? type) => RollTexts.GetTypeName(Language, Filter.Rules, type);

    private string? DescribePeriod() =>
        Filter switch
        {
            { Sessions: [var session] } => SessionTexts.FormatName(Language, session, Filter.Rules.Event),
            { ChosenPeriod: { } day } => Language.FormatLongDate(ZoneDays.GetDay(Filter.Rules, Filter.Zone, day.From)),
            _ => null,
        };

    private string Count(IReadOnlyList<PrintedRollLine> lines)
    {
        var byState = lines.ToLookup(line => line.State);
        var present = RollTexts.FormatPresent(Language, byState[RollStates.Present].Count());
        var notCheckedOut = RollTexts.FormatNotCheckedOut(Language, byState[RollStates.NotCheckedOut].Count());
        var missing = RollTexts.FormatMissing(Language, byState[RollStates.Missing].Count());
        var away = RollTexts.FormatAway(Language, byState[RollStates.Away].Count());
        if (Filter.IsHeadCount)
        {
            present = RollTexts.FormatCounted(Language, byState[RollStates.Present].Count());
        }

        var withoutExit = byState.Contains(RollStates.NotCheckedOut) ? $"{present}, {notCheckedOut}" : present;
        return Filter.State switch
        {
            RollStates.Present => withoutExit,
            RollStates.NotCheckedOut => notCheckedOut,
            RollStates.Missing => missing,
            RollStates.Away => away,
            _ when Filter.IsHeadCount => $"{withoutExit}, {missing}, {away}",
            _ when ShowsStatus => $"{withoutExit}, {missing}",
            _ => Language.N("{count} attendee", "{count} attendees", lines.Count),
        };
    }

    private string DescribeLastSeen(PrintedRollLine line)
    {
        if (line.LastSeen is not { } seen)
        {
            return AttendanceLabels.GetStatusLabel(AttendeeStatuses.Expected, Language);
        }

        var timeZone = TimeZones.Find(Filter.Rules.Event.TimeZone);
        var local = timeZone.ToLocalTime(seen.Time);
        var time = Language.FormatTime(TimeOnly.FromDateTime(local));
        if (local.Date != timeZone.ToLocalTime(Filter.Now).Date)
        {
            time = $"{Language.FormatShortDay(DateOnly.FromDateTime(local))} {time}";
        }

        return RollTexts.DescribeLastSeen(Language, Filter.Rules, line.State, seen, time);
    }

    /// <summary>Puts a known surname first, because that is the order in which people search the list.</summary>
    private string GetName(PrintedRollLine line)
    {
        var (given, surname, full) = line.Name;
        if (given.Length > 0 && surname.Length > 0 && full.StartsWith(given, StringComparison.Ordinal))
        {
            return $"{surname}, {given}";
        }

        return AttendanceLabels.GetNameLabel(line.Attendee.Id, line.Attendee.Name, Language, line.Attendee.Erased);
    }

    /// <summary>Marks withdrawn tickets, so that a door that works from paper does not admit them again.</summary>
    private string GetStatus(AttendeeLine attendee)
    {
        var present = Language.P("attendee status", "Present");
        return attendee switch
        {
            { Status: not AttendeeStatuses.Inside } => RollTexts.GetStatusLabel(
                Language,
                Filter.Rules,
                attendee.GetShownStatus()
            ),
            { Revoked: true } => Join(present, AttendanceLabels.GetStatusLabel(AttendeeStatuses.Revoked, Language)),
            { Blocked: true } => Join(present, AttendanceLabels.GetStatusLabel(AttendeeStatuses.Blocked, Language)),
            _ => present,
        };
    }
}

/// <summary>A column of a printed roll.</summary>
/// <param name="Weight">Its width, relative to the other columns.</param>
internal sealed record RollColumn(string Header, double Weight, Func<PrintedRollLine, string> GetText);
