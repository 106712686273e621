namespace Actors.Tallying;

/// <summary>The unfinished work of an attendee grain. It always ends with moving the attendee's check-in.</summary>
/// <param name="IsReplacement">Whether the certificate must first be revoked and replaced.</param>
[GenerateSerializer, Alias("actors.tallying.attendee-intent")]
internal sealed record AttendeeIntent(string Campaign, bool IsReplacement);
