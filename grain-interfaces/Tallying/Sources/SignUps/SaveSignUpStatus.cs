namespace Actors.Tallying;

/// <summary>Indicates whether sign-up settings were saved.</summary>
[GenerateSerializer, Alias("actors.tallying.save-sign-up-status")]
public enum SaveSignUpStatus
{
    Saved,
    Invalid,

    /// <summary>The campaign does not exist, or has been anonymised.</summary>
    CampaignClosed,
}
