using System.Buffers;
using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Systems.Sessions;
using MemoryPack;

namespace Faultline.Systems.Chat;

/// <summary>A chat as a state machine: users with their tokens, rooms with their members and messages, and sessions.</summary>
/// <param name="sessionCapacity">The maximum number of sessions.</param>
/// <param name="limits">The limits for users, rooms and messages.</param>
internal sealed class ChatMachine(int sessionCapacity, ChatLimits limits) : SessionMachine<ChatResult>(sessionCapacity)
{
    private readonly ChatUsers _users = new();
    private readonly SortedDictionary<string, Room> _rooms = new(StringComparer.Ordinal);
    private long _bytesOfMessages;
    private long _memberships;

    /// <summary>A planted mistake: each page is sorted by the posting times of its messages, whatever clocks they are from.</summary>
    public bool SortsByTime { get; init; }

    public override string Contents => string.Create(CultureInfo.InvariantCulture, $"{_users.Count} users and {_rooms.Count} rooms");

    protected override long BytesOfState => _bytesOfMessages + (512L * _users.Count) + (256L * _rooms.Count) + (96L * _memberships);

    public override void CheckInvariants()
    {
        Invariant.Holds(
            _rooms.Count > 0 ? _memberships >= 0 : _memberships == 0,
            $"memberships are those of rooms: {_memberships} in {_rooms.Count} rooms");
        Invariant.Holds(
            _rooms.Count > 0 ? _bytesOfMessages >= 0 : _bytesOfMessages == 0,
            $"messages are in rooms: {_bytesOfMessages} bytes in {_rooms.Count} rooms");
    }

    public override bool Understands(MachineOperation operation) => operation is ChatOperation;

    public override ChatResult Execute(MachineOperation operation) => operation switch
    {
        ChatSignUp signUp => SignUp(signUp),
        ChatLogIn logIn => LogIn(logIn),
        ChatLogOut logOut => LogOut(logOut.Token),
        ChatCredential read => read.User is not null && _users.Find(read.User) is { } user
            ? new ChatSecret(user.PasswordHash)
            : Refuse(ChatRefusal.NoSuchUser),
        ChatJoin join => As(join.Token, user => Join(user, join.Room)),
        ChatLeave leave => In(leave.Room, leave.Token, (user, room) => Leave(user, room)),
        ChatPost post => In(post.Room, post.Token, (user, room) => Post(user, room, post)),
        ChatMark mark => In(mark.Room, mark.Token, (user, room) => Mark(user, room, mark.Number)),
        ChatHere here => As(here.Token, user => See(user, here.At)),
        ChatHistory read => In(read.Room, read.Token, (_, room) => Page(room, read)),
        ChatRooms read => As(read.Token, RoomsOf),
        ChatMembers read => In(read.Room, read.Token, (_, room) => MembersOf(room)),
        _ => throw new ArgumentException($"a chat has no operation {operation.GetType().Name}", nameof(operation)),
    };

    protected override Reply ReplyOf(long sequence, ChatResult result) => new ChatReply(sequence, result);

    protected override byte[] Save(long applied, Session<ChatResult>[] sessions) => MemoryPackSerializer.Serialize(new ChatImage(
        applied, [.. _users.All.Select(UserImage.From)], [.. _rooms.Select(static room => room.Value.Save(room.Key))], sessions));

    protected override IEnumerable<ReadOnlyMemory<byte>> SaveInParts(long applied, Session<ChatResult>[] sessions) => ChatParts.Of(
        applied, [.. _users.All.Select(UserImage.From)], [.. _rooms.Select(static room => room.Value.Copy(room.Key))], sessions);

    protected override (long Applied, Session<ChatResult>[] Sessions)? LoadState(in ReadOnlySequence<byte> bytes)
    {
        if (ChatImage.TryRead(bytes) is not { } image) return null;
        _users.Clear();
        _rooms.Clear();
        _bytesOfMessages = _memberships = 0;
        foreach (var user in image.Users) _users.Add(user.ToUser());
        foreach (var saved in image.Rooms)
        {
            var room = Room.Load(saved);
            _rooms.Add(saved.Name, room);
            _memberships += room.Members.Count;
            foreach (var message in room.Messages) _bytesOfMessages += BytesOf(message);
        }

        return (image.Applied, image.Sessions);
    }

    private static ChatRefused Refuse(ChatRefusal why) => new(why);

    private ChatResult As(string token, Func<ChatUser, ChatResult> act) =>
        token is not null && _users.OfToken(token) is { } user ? act(user) : Refuse(ChatRefusal.NotLoggedIn);

    private ChatResult In(string name, string token, Func<ChatUser, Room, ChatResult> act) => As(token, user =>
        name is not null && _rooms.GetValueOrDefault(name) is { } room && room.Members.ContainsKey(user.Name)
            ? act(user, room)
            : Refuse(ChatRefusal.NotAMember));

    private ChatResult SignUp(ChatSignUp signUp)
    {
        if (!ChatLimits.IsName(signUp.User) || !ChatLimits.IsSecret(signUp.PasswordHash)) return Refuse(ChatRefusal.BadName);
        if (_users.Find(signUp.User) is { } known)
            return known.PasswordHash == signUp.PasswordHash ? ChatDone.Instance : Refuse(ChatRefusal.NameTaken);
        if (_users.Count >= ChatLimits.Max) return Refuse(ChatRefusal.TooMany);
        _users.Add(new ChatUser(signUp.User, signUp.PasswordHash));
        return ChatDone.Instance;
    }

    private ChatResult LogIn(ChatLogIn logIn)
    {
        if (logIn.User is null || _users.Find(logIn.User) is not { } user) return Refuse(ChatRefusal.NoSuchUser);
        if (!ChatLimits.IsSecret(logIn.Token)) return Refuse(ChatRefusal.BadName);
        if (_users.OfToken(logIn.Token) is { } other && other != user) return Refuse(ChatRefusal.BadName);
        _users.Give(user, logIn.Token);
        Invariant.Holds(_users.OfToken(logIn.Token) == user, $"a token stands for the user who logged in with it: not for {user.Name}");
        return See(user, logIn.At);
    }

    private ChatDone LogOut(string token)
    {
        if (token is not null) _users.Void(token);
        return ChatDone.Instance;
    }

    private ChatResult Join(ChatUser user, string name)
    {
        if (!ChatLimits.IsName(name)) return Refuse(ChatRefusal.BadName);
        if (!_rooms.TryGetValue(name, out var room))
        {
            if (_rooms.Count >= ChatLimits.Max) return Refuse(ChatRefusal.TooMany);
            _rooms.Add(name, room = new Room());
        }

        if (room.Members.ContainsKey(user.Name)) return ChatDone.Instance;
        if (_memberships >= 10L * ChatLimits.Max) return Refuse(ChatRefusal.TooMany);
        room.Members.Add(user.Name, 0);
        _memberships++;
        Invariant.Holds(_memberships >= room.Members.Count, $"memberships are those of rooms: {_memberships}, {room.Members.Count} in one");
        return ChatDone.Instance;
    }

    private ChatDone Leave(ChatUser user, Room room)
    {
        room.Members.Remove(user.Name);
        _memberships--;
        Invariant.Holds(_memberships >= room.Members.Count, $"memberships are those of rooms: {_memberships}, {room.Members.Count} in one");
        return ChatDone.Instance;
    }

    private ChatResult Post(ChatUser user, Room room, ChatPost post)
    {
        if (post.Key != 0 && user.LastOfClient(post.Key) is { } last && post.Key <= last.Key)
            return post.Key == last.Key ? new ChatPosted(last.Number) : Refuse(ChatRefusal.LateCopy);
        if (!limits.IsMessage(post.Text)) return Refuse(ChatRefusal.BadLength);
        if (!user.TryPost(ChatLimits.TimeOf(post.At), limits)) return Refuse(ChatRefusal.TooFast);
        See(user, post.At);
        Invariant.Holds(
            room.Messages is not [.., var newest] || newest.Number == room.Messages.Count,
            $"the messages of a room are numbered without a gap: {room.Messages.Count} in {post.Room}");
        var message = new ChatMessage(room.Messages.Count + 1, user.Name, post.Text, post.At);
        room.Messages.Add(message);
        _bytesOfMessages += BytesOf(message);
        room.Members[user.Name] = message.Number;
        if (post.Key != 0) user.Remember(new KeyedMessage(post.Key, message.Number));
        return new ChatPosted(message.Number);
    }

    private static ChatDone Mark(ChatUser user, Room room, long number)
    {
        var mark = Math.Min(number, room.Messages.Count);
        if (mark > room.Members[user.Name]) room.Members[user.Name] = mark;
        Invariant.Holds(
            room.Members[user.Name] <= room.Messages.Count,
            $"nobody has read more than was written: {user.Name} has {room.Members[user.Name]} of {room.Messages.Count}");
        return ChatDone.Instance;
    }

    private static ChatDone See(ChatUser user, long at)
    {
        user.SeenAt = Math.Max(user.SeenAt, ChatLimits.TimeOf(at));
        return ChatDone.Instance;
    }

    private ChatPage Page(Room room, ChatHistory read)
    {
        var from = (int)Math.Clamp(read.From, 1, room.Messages.Count + 1L);
        var count = Math.Min(Math.Clamp(read.Count, 0, ChatLimits.PageMessages), room.Messages.Count + 1 - from);
        List<ChatMessage> messages = [.. room.Messages.GetRange(from - 1, count).ForOneMessage(BytesOf, MessageBounds.Alone)];
        return new ChatPage(SortsByTime ? [.. messages.OrderBy(static message => message.At)] : messages, room.Messages.Count);
    }

    private ChatRoomList RoomsOf(ChatUser user) => new(
    [
        .. from room in _rooms
           where room.Value.Members.ContainsKey(user.Name)
           select new ChatRoom(room.Key, room.Value.Members.Count, room.Value.Messages.Count, room.Value.Members[user.Name]),
    ]);

    private ChatMemberList MembersOf(Room room) =>
        new([.. room.Members.Keys.Select(name => new ChatMember(name, _users.Find(name)!.SeenAt))]);

    private static long BytesOf(ChatMessage message) => 96 + (2 * (message.Author.Length + message.Text.Length));

    /// <summary>A room: its members, each with the last message read, and its messages. Message n is at index n - 1.</summary>
    private sealed class Room
    {
        public SortedDictionary<string, long> Members { get; } = new(StringComparer.Ordinal);

        public List<ChatMessage> Messages { get; } = [];

        public RoomImage Save(string name) =>
            new(name, [.. Members.Select(static member => new MembershipImage(member.Key, member.Value))], [.. Messages]);

        /// <summary>A copy of the current room. Messages never change, so they are not copied.</summary>
        public RoomCopy Copy(string name) => new(name, [.. Members], Messages, Messages.Count);

        public static Room Load(RoomImage image)
        {
            var room = new Room();
            foreach (var member in image.Members) room.Members.Add(member.User, member.Read);
            room.Messages.AddRange(image.Messages);
            return room;
        }
    }
}
