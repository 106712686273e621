using System.Diagnostics.CodeAnalysis;

namespace Actors.Api.Tallying.Events;

/// <summary>
/// Validates zones, ticket types and event details, and converts them to entry rules. Each method throws a
/// <see cref="ProblemException"/> that names the first invalid field.
/// </summary>
internal static class EntryRulesParser
{
    public const int MaxCapacity = 10_000_000;
    public const string TimeOfDayFormat = "HH:mm";
    public const string DateFormat = "yyyy-MM-dd";
    public const string EndOfDay = "24:00";

    private const int MinYear = 1970;
    private const int MaxYear = 2999;

    public static Zone ParseZone(string id, ZoneBody body, EntryRules rules)
    {
        ThrowIfInvalidId("zone", id);
        var policy = ParsePolicy(body.Policy, body.Max) ?? EntryPolicy.AfterExit;
        var capacity = ParseCapacity(body.Capacity ?? (id == Zone.MainId ? rules.Zones[0].Capacity : null));
        if (body.RefuseWhenFull is true && capacity is null)
        {
            throw ProblemException.ForField(
                "capacity",
                Translatable("Enter a capacity, or do not refuse entry when the zone is full.")
            );
        }

        var dayEnds = ParseDayEnds(body.DayEnds);
        var checkOut = body.CheckOut ?? false;
        // A client that only sends back the check-out that an event had by default has chosen nothing.
        var isChosen =
            rules.FindZone(id) is not { CheckOut: true } stored
            || stored.DayEnds != dayEnds
            || stored.CheckOutDuringSessions;
        return new Zone(
            id,
            ParseText("name", body.Name),
            policy,
            policy == EntryPolicy.Limited ? ParseEntries("max", body.Max) : null,
            ParseTypeIds(body.Types),
            ParseWindows(body.Windows, rules.Event),
            dayEnds,
            checkOut,
            capacity,
            body.RefuseWhenFull ?? false,
            policy == EntryPolicy.Weekly ? ParseWeekStart(body.WeekStarts) : null,
            checkOut && (body.CheckOutDuringSessions ?? isChosen),
            IsCheckOutChosen(body.CheckOut, rules.FindZone(id), rules),
            id != Zone.MainId && (body.HeadCount ?? rules.FindZone(id)?.HeadCount ?? false)
        );
    }

    /// <summary>A form that only sends back the "off" of a one-day event has chosen nothing.</summary>
    private static bool IsCheckOutChosen(bool? checkOut, Zone? stored, EntryRules rules) =>
        checkOut switch
        {
            true => stored is { CheckOut: true, IsCheckOutChosen: true },
            false when stored is { CheckOut: true } || NightlyCheckOut.IsDefault(rules) => true,
            _ => stored is { CheckOut: false, IsCheckOutChosen: true },
        };

    public static TicketType ParseTicketType(string id, TicketTypeBody body, EntryRules rules)
    {
        ThrowIfInvalidId("type", id);
        var policy = ParsePolicy(body.Policy, body.Max);
        return new TicketType(
            id,
            ParseText("name", body.Name),
            ParseColour(body.Colour),
            ParseWindows(body.Windows, rules.Event),
            policy,
            policy == EntryPolicy.Limited ? ParseEntries("max", body.Max) : null,
            ParsePeriod(body.ValidFor),
            policy == EntryPolicy.Weekly ? ParseWeekStart(body.WeekStarts) : null
        )
        {
            IsPass = body.IsPass ?? rules.FindType(id)?.IsPass ?? false,
        };
    }

    /// <summary>Applies a request to an event's details. Null keeps a value, and an empty string removes it.</summary>
    public static EventDetails ParseEventDetails(SaveCampaign body, EventDetails current)
    {
        var timeZone = body.TimeZone ?? current.TimeZone;
        if (timeZone != current.TimeZone && !TimeZones.IsIanaId(timeZone))
        {
            throw ProblemException.ForField(
                "timeZone",
                Translatable("Enter the IANA name of a time zone, such as Europe/Paris.")
            );
        }

        var start = body.StartDate is null ? current.StartDate : ParseDate("startDate", body.StartDate);
        var end = body.EndDate is null ? current.EndDate : ParseDate("endDate", body.EndDate);
        if (start is null && end is not null)
        {
            throw ProblemException.ForField("startDate", Translatable("Enter the first day, or remove the last day."));
        }

        if (end < start)
        {
            throw ProblemException.ForField("endDate", Translatable("The last day must not be before the first day."));
        }

        var place = body.Place is null ? current.Venue : ParseText("place", body.Place);
        var description = body.Description is null ? current.Description : ParseDescription(body.Description);
        var (startTime, endTime) = ParseHours(body, current);
        return new EventDetails(timeZone, start, end, place, startTime, endTime, description);
    }

    public static string? FormatTimeOfDay(TimeOnly? time) =>
        time?.ToString(TimeOfDayFormat, CultureInfo.InvariantCulture);

    /// <summary>Validates the number of entries of a multi-entry pass.</summary>
    public static int ParseEntries(string field, int? entries) =>
        entries is >= 1 and <= Zone.MaxEntries
            ? entries.Value
            : throw ProblemException.ForField(
                field,
                Translatable("Enter a number of entries from 1 to {max}.", Zone.MaxEntries)
            );

    /// <summary>Parses an ISO 8601 time. A time without an offset is in the event's time zone.</summary>
    /// <param name="isEnd">Whether it ends a period, so that a date includes its whole day.</param>
    public static DateTimeOffset ParseTime(string field, string? text, EventDetails details, bool isEnd = false)
    {
        var zone = TimeZones.Find(details.TimeZone);
        var isRead = isEnd ? Times.TryParseEnd(text, zone, out var parsed) : Times.TryParse(text, zone, out parsed);
        if (isRead && parsed is { Year: >= MinYear and <= MaxYear } time)
        {
            return time;
        }

        throw ProblemException.ForField(
            field,
            Translatable(
                "Enter a date and time such as 2027-03-03T09:00, in the years {first} to {last}.",
                MinYear,
                MaxYear
            )
        );
    }

    private static PassPeriod? ParsePeriod(PassPeriod? period) =>
        period
            is null
                or { Months: > 0 and <= PassPeriod.MaxMonths, Days: 0 }
                or { Months: 0, Days: > 0 and <= PassPeriod.MaxDays }
            ? period
            : throw ProblemException.ForField(
                "validFor",
                Translatable(
                    "Enter either 1 to {months} months or 1 to {days} days.",
                    PassPeriod.MaxMonths,
                    PassPeriod.MaxDays
                )
            );

    private static EntryPolicy? ParsePolicy(string? name, int? max)
    {
        if (name is null && max is not null)
        {
            throw ProblemException.ForField("policy", Translatable("Set 'policy' to 'limited', or remove 'max'."));
        }

        if (name is null)
        {
            return null;
        }

        if (WireNames.ParsePolicy(name) is { } policy)
        {
            return policy;
        }

        var names = Enum.GetValues<EntryPolicy>().Select(known => WireNames.Format(known));
        throw ProblemException.ForField(
            "policy",
            Translatable("'policy' must be one of: {values}.", string.Join(", ", names))
        );
    }

    private static DayOfWeek ParseWeekStart(string? name)
    {
        if (name is null)
        {
            return EntryPeriod.DefaultWeekStart;
        }

        return Enum.GetValues<DayOfWeek>()
            .Cast<DayOfWeek?>()
            .FirstOrDefault(day => WireNames.FormatWeekday(day) == name)
            ?? throw ProblemException.ForField("weekStarts", Translatable("Enter a day from 'monday' to 'sunday'."));
    }

    private static int? ParseCapacity(int? capacity) =>
        capacity switch
        {
            null or 0 => null,
            > 0 and <= MaxCapacity => capacity,
            _ => throw ProblemException.ForField(
                "capacity",
                Translatable("Enter a capacity from 1 to {max}, or 0 for no limit.", MaxCapacity)
            ),
        };

    private static string[]? ParseTypeIds(string?[]? ids)
    {
        if (ids is null)
        {
            return null;
        }

        if (ids.Length > EntryRules.MaxTypes)
        {
            throw ProblemException.ForField(
                "types",
                Translatable("List at most {max} ticket types.", EntryRules.MaxTypes)
            );
        }

        var valid = new List<string>();
        foreach (var id in ids)
        {
            ThrowIfInvalidId("types", id);
            valid.Add(id);
        }

        return [.. valid.Distinct()];
    }

    private static TimeWindow[]? ParseWindows(string?[]?[]? pairs, EventDetails details)
    {
        if (pairs is null)
        {
            return null;
        }

        if (pairs.Length > EntryRules.MaxWindows)
        {
            throw ProblemException.ForField("windows", EntryRulesProblems.TooManyWindows.Title);
        }

        return [.. pairs.Select(pair => ParseWindow(pair, details)).Distinct().OrderBy(window => window.From)];
    }

    private static TimeWindow ParseWindow(string?[]? pair, EventDetails details)
    {
        if (pair is not [{ Length: > 0 } from, { Length: > 0 } until])
        {
            throw ProblemException.ForField("windows", Translatable("Give each period exactly one start and one end."));
        }

        var window = new TimeWindow(ParseBound(from, isEnd: false), ParseBound(until, isEnd: true));
        if (window.From >= window.Until)
        {
            throw ProblemException.ForField("windows", Translatable("Each period must end after it starts."));
        }

        return window;

        // Responses show whole seconds, so store no more than that.
        DateTimeOffset ParseBound(string text, bool isEnd) =>
            DateTimeOffset.FromUnixTimeSeconds(ParseTime("windows", text, details, isEnd).ToUnixTimeSeconds());
    }

    private static (TimeOnly? Start, TimeOnly? End) ParseHours(SaveCampaign body, EventDetails current)
    {
        var start = body.StartTime is null ? current.StartTime : ParseTimeOfDay("startTime", body.StartTime);
        var end = body.EndTime switch
        {
            null => start is null ? null : current.EndTime,
            EndOfDay => TimeOnly.MinValue,
            _ => ParseTimeOfDay("endTime", body.EndTime),
        };
        if (start is null && end is not null)
        {
            throw ProblemException.ForField("startTime", Translatable("Enter the start time, or remove the end time."));
        }

        return (start, end);
    }

    private static TimeOnly? ParseTimeOfDay(string field, string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        return TimeOnly.TryParseExact(text, "H:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : throw ProblemException.ForField(field, Translatable("Enter a time such as 19:30."));
    }

    private static string? ParseDescription(string text)
    {
        var plain = text.ReplaceLineEndings("\n").Replace('\t', ' ').Trim();
        if (plain.Length > SaveCampaign.MaxDescriptionLength || plain.Any(sign => sign != '\n' && char.IsControl(sign)))
        {
            throw ProblemException.ForField(
                "description",
                Translatable("Enter plain text of at most {max} characters.", SaveCampaign.MaxDescriptionLength)
            );
        }

        return plain.Length == 0 ? null : plain;
    }

    private static TimeOnly ParseDayEnds(string? text)
    {
        if (text is null or EndOfDay)
        {
            return TimeOnly.MinValue;
        }

        return Times.TryParseTimeOfDay(text, out var time)
            ? time
            : throw ProblemException.ForField(
                "dayEnds",
                Translatable("Enter the end of the day as a time from 00:00 to 24:00.")
            );
    }

    public static DateOnly? ParseDate(string field, string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        if (Times.TryParseDate(text, out var date) && date.Year is >= MinYear and <= MaxYear)
        {
            return date;
        }

        throw ProblemException.ForField(
            field,
            Translatable("Enter a date such as 2027-03-03, in the years {first} to {last}.", MinYear, MaxYear)
        );
    }

    private static string? ParseColour(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        return text is ['#', .. var digits] && digits.Length == 6 && digits.All(char.IsAsciiHexDigit)
            ? text.ToLowerInvariant()
            : throw ProblemException.ForField(
                "colour",
                Translatable("Enter a colour in the form #rrggbb, such as #1d4ed8.")
            );
    }

    /// <summary>Trims a name or a place. Returns null for blank text.</summary>
    private static string? ParseText(string field, string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        return TextRules.IsValidName(text)
            ? text.Trim()
            : throw ProblemException.ForField(
                field,
                Translatable("Enter one line of at most {max} characters.", TextRules.MaxNameLength)
            );
    }

    private static void ThrowIfInvalidId(string field, [NotNull] string? id)
    {
        if (id is null || !TextRules.IsSlug(id))
        {
            throw ProblemException.ForField(field, Translatable("Use 1 to 64 characters from a-z, 0-9, - and _."));
        }
    }
}
