namespace Actors.SystemKit;

/// <summary>
/// A segment of a fake camera's video: a QR code, or a blank background when <see cref="QrText"/> is null.
/// </summary>
/// <param name="QrText">The QR code's text.</param>
/// <param name="Seconds">The segment's duration.</param>
public sealed record CameraScene(string? QrText, double Seconds);
