namespace Actors.Meetings.Tests.Simulation;

/// <summary>What a guest has said about coming to the current start of a meeting.</summary>
internal sealed class GuestAnswer
{
    public bool IsDeclined { get; set; }

    /// <summary>How many times the guest has changed the answer, for any start.</summary>
    public int Changes { get; private set; }

    public DateTimeOffset? ChangedAt { get; private set; }

    /// <summary>How many emails had arrived before the first answer about this start, or null without one.</summary>
    public int? EarlierEmails { get; private set; }

    /// <summary>The meeting's links when the answer last changed.</summary>
    public List<HeldLink> Witnesses { get; private set; } = [];

    public void Give(CentreWorld world, Topic topic, bool isDeclined)
    {
        if (isDeclined == IsDeclined)
        {
            return;
        }

        IsDeclined = isDeclined;
        Changes++;
        ChangedAt = world.Now;
        EarlierEmails ??= world.ReadEmails;
        Witnesses = [.. world.GetActiveLinks(topic)];
    }

    public void Reset()
    {
        IsDeclined = false;
        EarlierEmails = null;
    }
}
