using System.Text.RegularExpressions;

namespace Actors.Importing;

/// <summary>Turns a written date with its time, such as "3 June 2027, 6:30 pm", into an instant.</summary>
public static partial class WrittenTimes
{
    private static readonly string[] s_formats = Array.ConvertAll(
        (string[])["H:mmK", "H:mm:ssK", "HHmmssK", "H.mm", "H'H'mm", "H'H'", "h:mmtt", "h:mm:sstt", "h.mmtt", "htt"],
        time => $"yyyy-MM-dd {time}"
    );

    /// <summary>Returns the instant, which is null for an empty cell and if there is a fault.</summary>
    /// <param name="zone">The time zone of a time without an offset.</param>
    /// <param name="isEnd">Whether a date without a time means the end of that day.</param>
    public static (DateTimeOffset? Instant, DateFault Fault) ToInstant(
        this WrittenDate date,
        TimeZoneInfo zone,
        bool isEnd
    )
    {
        if (date.Day is not { } day)
        {
            return (null, date.Fault);
        }

        var text = $"{day:O} {Tidy(date.Time)}";
        var isRead =
            isEnd && date.Time.Length == 0
                ? Times.TryParseEnd(text, zone, out var instant)
                : Times.TryParse(text, zone, out instant, s_formats);
        if (isRead)
        {
            return (instant, DateFault.None);
        }

        return (null, day.Year < DateTime.UnixEpoch.Year ? DateFault.Before1970 : DateFault.NotATime);
    }

    private static string Tidy(string time)
    {
        var joined = FillerRegex().Replace(time.ToUpperInvariant(), "");
        var marked = MeridiemRegex().Replace(joined, "${half}M");
        var text = UtcRegex().Replace(marked, utc => utc.Groups["sign"].Success ? utc.Groups["sign"].Value : "Z");

        // "18 Uhr" has lost the word that made it a time.
        return text is [_] or [_, >= '0' and <= '9'] ? $"{text}H" : text;
    }

    /// <summary>Matches spaces, the German "Uhr", and the name of a zone in brackets after its offset.</summary>
    [GeneratedRegex(@"\s|UHR|\(.*\)$", RegexOptions.NonBacktracking)]
    private static partial Regex FillerRegex();

    [GeneratedRegex(@"(?<half>[AP])\.M\.?", RegexOptions.NonBacktracking)]
    private static partial Regex MeridiemRegex();

    [GeneratedRegex("(UTC|GMT)(?<sign>[+-])?", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex UtcRegex();
}
