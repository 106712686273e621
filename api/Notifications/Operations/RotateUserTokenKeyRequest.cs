namespace Actors.Api.Notifications;

/// <summary>A request to replace the key that signs user and device tokens.</summary>
/// <param name="GraceDays">
/// For how many days the tokens of older keys keep working, 0 to 365. Use 0 if the key has leaked.
/// </param>
public sealed record RotateUserTokenKeyRequest(
    [property: Range(0, RotateUserTokenKeyRequest.MaxGraceDays)] int GraceDays
)
{
    internal const int MaxGraceDays = 365;
}
