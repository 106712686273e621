using Actors.Api.Limits;

namespace Actors.Platform.Tests.Limits;

public sealed class ClientNetworksTests
{
    [Theory]
    [InlineData("2001:db8:1:2ff::1", "2001:db8:1:200::/56", "2001:db8:1::/48")]
    [InlineData("::ffff:192.0.2.1", "192.0.2.1", "192.0.2.1")]
    [InlineData("192.0.2.1", "192.0.2.1", "192.0.2.1")]
    public void Keys_OfAnAddress_NameItsSubscriberAndItsSite(string address, string subscriberKey, string siteKey)
    {
        Assert.Equal(subscriberKey, ClientNetworks.GetSubscriberKey(IPAddress.Parse(address)));
        Assert.Equal(siteKey, ClientNetworks.GetSiteKey(IPAddress.Parse(address)));
    }
}
