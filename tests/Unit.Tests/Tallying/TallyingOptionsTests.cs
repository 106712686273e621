using System.ComponentModel.DataAnnotations;

namespace Actors.Unit.Tests.Tallying;

public sealed class TallyingOptionsTests
{
    [Fact]
    public void Validate_Defaults_AreAllowed() => Assert.True(IsValidAfter(_ => { }));

    [Fact]
    public void Validate_OutOfRange_IsRejected()
    {
        Assert.False(IsValidAfter(o => o.FanOut = 0));
        Assert.False(IsValidAfter(o => o.PushPageSize = 1_001));
        Assert.False(IsValidAfter(o => o.RecentEvents = 0));
        Assert.False(IsValidAfter(o => o.CallTimeout = TimeSpan.Zero));
        Assert.False(IsValidAfter(o => o.PushInterval = TimeSpan.FromMinutes(1)));
        Assert.False(IsValidAfter(o => o.SyncSpan = TimeSpan.FromDays(2)));
        Assert.False(IsValidAfter(o => o.LateAfter = TimeSpan.FromDays(1)));
        Assert.False(IsValidAfter(o => o.RecentWindow = TimeSpan.Zero));
    }

    private static bool IsValidAfter(Action<TallyingOptions> change)
    {
        var options = new TallyingOptions();
        change(options);
        return Validator.TryValidateObject(
            options,
            new ValidationContext(options),
            validationResults: null,
            validateAllProperties: true
        );
    }
}
