namespace Actors.Api.Meetings;

/// <summary>Example requests and responses of the meeting endpoints, for the OpenAPI document.</summary>
internal static class MeetingExamples
{
    public const string CreateRequest = """
        {"name":"Rendez-vous","idempotent_id":"form-1234",
        "create_parameters":{"logoutURL":"https://portal.example.org/form/1234/"},"user_full_name":"Ada Lovelace",
        "metadata":{"start":"2026-11-23T10:00:00Z","duration":"30","place":"Mairie","prepare":["RIB"]},
        "not_before":"2026-11-23T09:50:00Z","not_after":"2026-11-23T12:00:00Z","wait_for_agent":true}
        """;

    public const string RescheduleBody = """{"start":"2099-11-24T14:00:00Z","duration":45,"place":"Mairie"}""";

    public const string Meeting = """
        {"err":0,"data":{"guid":"1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb",
        "idempotent_id":"form-1234","name":"Rendez-vous",
        "created":"2026-11-20T08:00:00Z","updated":"2026-11-20T08:00:00Z","running":false,"last_time_running":null,
        "url":"https://actors.example.org/bbb/visio/meeting/1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb/",
        "is_running_url":
        "https://actors.example.org/bbb/visio/meeting/1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb/is-running/",
        "join_user_url":
        "https://actors.example.org/bbb/visio/meeting/1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb/join/user/…/",
        "join_agent_url":
        "https://actors.example.org/bbb/visio/meeting/1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb/join/agent/…/",
        "metadata":{"start":"2026-11-23T10:00:00Z","duration":"30","place":"Mairie","prepare":["RIB"]},
        "bbb_meeting_info":{"meeting_id":"1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb",
        "create_time":1795167600000,"voice_bridge":"70757"},
        "wait_for_agent":true,"cancelled":false,"not_before":"2026-11-23T09:50:00Z","not_after":"2026-11-23T12:00:00Z"}}
        """;

    public const string Attendance = """
        {"err":0,"data":{"server":"visio","server_answers":true,
        "attendees":[{"name":"Marie Dupont","is_moderator":false}],
        "history":[{"name":"Marie Dupont","link_id":"marie","is_moderator":false,"is_present":true,
        "first_seen":"2026-11-23T10:00:00Z","last_seen":"2026-11-23T10:12:00Z","duration_seconds":720}],
        "invitations":[{"email":"marie@example.org","state":"sent","error":null}]}}
        """;

    public const string Recordings = """
        {"err":0,"data":{"recordings":[{"id":"5d0c7a52-9b1e-8c44-a3f0-6e2d1b7c9f18","server":"visio",
        "state":"published","breakout":false,"started":"2026-11-23T10:00:00Z","ended":"2026-11-23T10:30:00Z",
        "playbacks":[{"format":"presentation","url":"https://bbb.example.org/playback/presentation/2.3/…"}]}],
        "unreachable_servers":[]}}
        """;

    public const string EndResponse = """{"err":0,"data":null}""";

    public const string IsRunningResponse = """{"err":0,"data":true}""";

    public const string AddLinkRequest = """
        {"id":"marie","name":"Marie Dupont","role":"user","use":"single","email":"marie@example.org","invite":true,
        "locale":"fr","user":"portal-42","not_before":"2026-11-23T09:50:00Z","not_after":"2026-11-23T12:00:00Z"}
        """;

    public const string Link = """{"err":0,"data":""" + LinkJson + "}";

    public const string Links = """{"err":0,"data":[""" + LinkJson + "]}";

    private const string LinkJson = """
        {"id":"marie","role":"user","name":"Marie Dupont","email":"marie@example.org","user":"portal-42",
        "use":"single","locale":"fr","not_before":"2026-11-23T09:50:00Z","not_after":"2026-11-23T12:00:00Z",
        "created":"2026-11-20T08:00:00Z","first_used":null,"joined":0,"revoked":null,"invited":"2026-11-20T08:00:00Z",
        "url":"https://actors.example.org/bbb/visio/meeting/1b4e28ba-2fa1-8d2e-883f-b9a761bde3fb/join/link/…/"}
        """;
}
