namespace Actors.Settings;

/// <summary>
/// Declares alternative names for a setting or a request body property, for compatibility with other programs.
/// </summary>
/// <param name="names">
/// The names. For a setting, these are full paths such as <c>Mail:Username</c> or <c>MAIL_USERNAME</c>.
/// </param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class AlternativeNamesAttribute(params string[] names) : Attribute
{
    public IReadOnlyList<string> Names => names;
}
