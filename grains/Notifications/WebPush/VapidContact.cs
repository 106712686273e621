namespace Actors.Notifications;

/// <summary>Chooses the contact address for push services, so that iPhones work without <c>Push:Subject</c>.</summary>
public sealed class VapidContact(IOptions<PushOptions> settings, OrganisationProvider organisation)
{
    /// <summary>Whether Apple, which demands a public address, accepts the subject.</summary>
    public bool IsPublic => VapidSubject.HasPublicDomain(GetSubject());

    internal string GetSubject()
    {
        if (VapidSubject.Normalise(settings.Value.Subject) is { } configured)
        {
            return configured;
        }

        var profile = organisation.Current;
        string?[] candidates = [$"mailto:{profile.ContactEmail}", profile.PublicUrl];
        return candidates.Select(VapidSubject.Normalise).FirstOrDefault(VapidSubject.HasPublicDomain)
            ?? VapidSubject.Placeholder;
    }
}
