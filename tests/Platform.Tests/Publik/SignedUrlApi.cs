namespace Actors.Platform.Tests.Publik;

/// <summary>An API that keeps explaining its refusals, however many invalid URLs the tests send.</summary>
public sealed class SignedUrlApi : AdjustableClockApi
{
    public SignedUrlApi() => Settings["Limits:Misses"] = "1000";
}
