namespace Actors.Api.Notifications;

/// <summary>A partial update of a device. Omitted properties are left unchanged.</summary>
public sealed class DeviceChange : PreferenceChange
{
    /// <summary>The device's new name. Null or an empty string removes the name.</summary>
    [
        StringLength(100),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
    public string? Name
    {
        get;
        set => field = value?.Trim() ?? "";
    }

    /// <summary>Whether the device receives notifications.</summary>
    public bool? On { get; set; }

    internal ChangeDevice ToCommand(string id) =>
        new(
            id,
            Name,
            On,
            IsMutedOriginsSet || IsQuietSet ? ToPreferences() : null,
            KeepsMuted: !IsMutedOriginsSet,
            KeepsQuiet: !IsQuietSet
        );
}
