namespace Actors.Notifications.Tests.Rules;

public sealed class AnonymousEndpointTests
{
    [Theory]
    [InlineData("https://fcm.googleapis.com/fcm/send/a", true)]
    [InlineData("https://updates.push.services.mozilla.com/wpush/v2/a", true)]
    [InlineData("https://web.push.apple.com/a", true)]
    [InlineData("https://wns2-par02p.notify.windows.com/w/?token=a", true)]
    [InlineData("https://www.example.org/a", false)]
    [InlineData("https://fcm.googleapis.com.example.org/a", false)]
    [InlineData("https://fcm.googleapis.com@example.org/a", false)]
    [InlineData("https://fcm.googleapis.com:8443/a", false)]
    [InlineData("http://fcm.googleapis.com/a", false)]
    [InlineData("https://169.254.169.254/a", false)]
    [InlineData("https://device.demo.invalid/a", false)]
    public void IsAllowedWithoutAccount_ByDefault_AcceptsOnlyBrowsersPushServices(string endpoint, bool expected)
    {
        var rules = new PushEndpointRules(Options.Create(new PushOptions()));

        Assert.Equal(expected, rules.IsAllowedWithoutAccount(endpoint));
    }
}
