using AnyAscii;

namespace Actors.Api.StaffConsole.Meetings;

/// <summary>Turns the name that staff type for a server or pool into one that fits in a URL.</summary>
internal static class BbbServerNames
{
    /// <summary>Keeps capitals and underscores, so that an existing pool keeps its name.</summary>
    public static string ToSlug(string name)
    {
        var characters = name.Transliterate()
            .Select(character => char.IsLetterOrDigit(character) || character is '-' or '_' ? character : ' ');
        return string.Join('-', string.Concat(characters).Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }
}
