using System.IO.Enumeration;

namespace Actors.Api.StaffConsole.Administration;

/// <summary>How a setting is presented to staff.</summary>
/// <param name="Key">The setting's name. A <c>*</c> stands for any text, such as the name of a server.</param>
/// <param name="Explanation">What the label does not already say, or null.</param>
public sealed record SettingText(
    string Key,
    LocalizableText Label,
    LocalizableText? Explanation = null,
    SettingUnit Unit = SettingUnit.None
)
{
    public bool Describes(string name) => FileSystemName.MatchesSimpleExpression(Key, name);
}
