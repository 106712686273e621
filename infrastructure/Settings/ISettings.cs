namespace Actors.Settings;

/// <summary>
/// An options class for one configuration section. It is bound once at startup and can be injected directly or as
/// <c>IOptions&lt;T&gt;</c>.
/// </summary>
public interface ISettings
{
    static abstract string Section { get; }

    /// <summary>Validates the section and returns one message per error. Each message names the setting.</summary>
    IEnumerable<string> Validate() => [];
}
