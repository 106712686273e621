namespace Actors.Api.Notifications;

/// <summary>Identifies a browser's subscription to public topics, and proves that the caller owns it.</summary>
/// <param name="Auth">The subscription's <c>keys.auth</c>.</param>
public sealed record TopicSubscriptionKey(string Endpoint, string Auth)
{
    internal string ToDeviceId()
    {
        var endpoint = Uri.TryCreate(Endpoint, UriKind.Absolute, out var uri) ? uri.AbsoluteUri : Endpoint;
        return PublicDeviceStore.GetId(endpoint, NewSubscription.DecodeKey(Auth));
    }
}
