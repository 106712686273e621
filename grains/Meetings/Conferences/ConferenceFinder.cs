namespace Actors.Meetings;

/// <summary>Finds the conferences on one BigBlueButton server, for its <see cref="BbbServerGrain"/>.</summary>
/// <remarks>
/// An empty list proves nothing, because a load balancer such as Scalelite also returns one when its list is switched
/// off. In that case, each conference that may exist is looked up until the server says that it has ended.
/// </remarks>
internal sealed class ConferenceFinder(
    string server,
    IBbbApi bbb,
    BbbServerProvider servers,
    MeetingOptions options,
    TimeProvider time
)
{
    /// <summary>Leaves half of the connections to the server free for joins.</summary>
    private const int MaxConcurrentLookups = 8;

    /// <summary>Bounds the memory. A meeting that is forgotten is looked up once more.</summary>
    private const int MaxAbsentMeetings = 10_000;

    private readonly HashSet<Guid> _expected = [];
    private readonly HashSet<Guid> _absent = [];
    private bool _hasSeenList;

    /// <summary>The meetings whose lookup failed in the last poll, so that their state is unknown.</summary>
    public IReadOnlySet<Guid> Unanswered { get; private set; } = new HashSet<Guid>();

    /// <summary>Makes the next poll look for a meeting's conference.</summary>
    public void Expect(Guid meeting) => _expected.Add(meeting);

    /// <summary>Returns whether a meeting that the last poll did not find is known to have no conference.</summary>
    public bool IsAbsent(Guid meeting) => !Unanswered.Contains(meeting) && (_hasSeenList || _absent.Contains(meeting));

    /// <summary>Returns the server's conferences. A server that has been removed has none.</summary>
    /// <param name="known">The meetings that had a conference before this poll.</param>
    /// <exception cref="IOException">The server did not answer the request for its list.</exception>
    public async Task<ImmutableArray<BbbConferenceInfo>> PollAsync(IEnumerable<Guid> known)
    {
        var exists = await servers.ExistsAsync(server);

        // A conference that is created during this poll may be missing from its answers, so it waits for the next one.
        var expected = _expected.ToList();
        var listed = exists ? await bbb.GetMeetingsAsync(server, CancellationToken.None) : [];
        _expected.ExceptWith(expected);
        if (!listed.IsEmpty)
        {
            _hasSeenList = true;
            _absent.Clear();
            Unanswered = new HashSet<Guid>();
            return await WithoutLeaversAsync(listed);
        }

        // Shuffle, so that lookups that time out do not keep the same meetings waiting in every poll.
        var wanted = expected.Union(Unanswered).Union(known).Shuffle().ToList();
        var answers = exists
            ? await LookUpAsync(wanted)
            : wanted.ToDictionary(id => id, BbbConferenceInfo? (_) => null);
        if (_absent.Count >= MaxAbsentMeetings)
        {
            _absent.Clear();
        }

        _absent.UnionWith(answers.Where(answer => answer.Value is null).Select(answer => answer.Key));
        Unanswered = wanted.Except(answers.Keys).ToHashSet();
        return [.. answers.Values.OfType<BbbConferenceInfo>().Select(RecountModerators)];
    }

    /// <summary>BigBlueButton 2.7 still counts a moderator who has left.</summary>
    private static BbbConferenceInfo RecountModerators(BbbConferenceInfo conference) =>
        conference.Attendees.Length == conference.Participants
            ? conference with
            {
                Moderators = conference.Attendees.Count(attendee => attendee.IsModerator),
            }
            : conference;

    /// <summary>Removes the people who have left from the conferences of a list.</summary>
    /// <remarks>
    /// <c>getMeetings</c> names a person for 60 to 75 seconds after she has left (<c>usersTimeout</c>), but no longer
    /// has her in <c>participantCount</c>. Only <c>getMeetingInfo</c> says who is still there.
    /// </remarks>
    private async Task<ImmutableArray<BbbConferenceInfo>> WithoutLeaversAsync(ImmutableArray<BbbConferenceInfo> listed)
    {
        var inDoubt = listed
            .Where(conference => conference.Participants > 0 && conference.Attendees.Length > conference.Participants)
            .Select(FindMeetingId)
            .OfType<Guid>()
            .Distinct();
        var answers = await LookUpAsync([.. inDoubt.Shuffle()]);
        return [.. listed.Select(Correct).Select(RecountModerators)];

        BbbConferenceInfo Correct(BbbConferenceInfo conference)
        {
            if (conference.Participants == 0)
            {
                return conference with { Attendees = [] };
            }

            return FindMeetingId(conference) is { } id ? answers.GetValueOrDefault(id) ?? conference : conference;
        }

        static Guid? FindMeetingId(BbbConferenceInfo conference) =>
            Guid.TryParseExact(conference.Id, "D", out var id) ? id : null;
    }

    /// <summary>Returns the conference or null for each meeting about which the server answered in time.</summary>
    private async Task<Dictionary<Guid, BbbConferenceInfo?>> LookUpAsync(List<Guid> meetings)
    {
        var answers = new Dictionary<Guid, BbbConferenceInfo?>();
        var queue = new Queue<Guid>(meetings);
        var started = time.GetTimestamp();
        await Task.WhenAll(Enumerable.Range(0, MaxConcurrentLookups).Select(_ => WorkAsync()));
        return answers;

        async Task WorkAsync()
        {
            while (time.GetElapsedTime(started) < options.Timeout && queue.TryDequeue(out var meeting))
            {
                try
                {
                    answers[meeting] = await bbb.FindConferenceAsync(server, $"{meeting:D}", CancellationToken.None);
                }
                catch (IOException)
                {
                    // One back end of a load balancer can be down while the others work. The next poll asks again.
                }
            }
        }
    }
}
