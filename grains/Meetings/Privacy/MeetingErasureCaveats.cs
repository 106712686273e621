using Actors.Privacy;

namespace Actors.Meetings;

/// <summary>What the erasure of a participant cannot reach.</summary>
internal static class MeetingErasureCaveats
{
    public static ErasureCaveat SharedRecording { get; } =
        new(
            Order: 40,
            Translatable("A recording that also shows other participants is kept, unless you erase the whole meeting.")
        );
}
