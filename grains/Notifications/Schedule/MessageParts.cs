namespace Actors.Notifications;

/// <summary>The parts of a scheduled message that can be edited separately. The values are stored.</summary>
[Flags]
internal enum MessageParts
{
    None = 0,
    Origin = 1,
    Summary = 2,
    Body = 4,
    Link = 8,
    Urgency = 16,
    Day = 32,
    TimeOfDay = 64,
    Expiry = 128,
}
