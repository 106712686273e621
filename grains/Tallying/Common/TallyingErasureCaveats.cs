using Actors.Privacy;

namespace Actors.Tallying.Common;

/// <summary>What the erasure of an attendee cannot reach.</summary>
internal static class TallyingErasureCaveats
{
    public static ErasureCaveat IssuedCodes { get; } =
        new(Order: 10, Translatable("QR codes that were already issued contain the data that they were made with."));

    public static ErasureCaveat OfflineScanner { get; } =
        new(Order: 70, Translatable("A scanner that is offline keeps its copy until its next synchronisation."));
}
