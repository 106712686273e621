using System.Text.Json.Serialization;

namespace Actors.Printing;

/// <summary>Why a sender may print nothing, however many sheets are left or released.</summary>
public enum PrintRefusal
{
    /// <summary>A guest sent the file, and guest printing is switched off.</summary>
    [JsonStringEnumMemberName("guest-printing-off")]
    GuestPrintingOff = 0,

    /// <summary>The member's last day has passed.</summary>
    [JsonStringEnumMemberName("membership-ended")]
    MembershipEnded = 1,
}
