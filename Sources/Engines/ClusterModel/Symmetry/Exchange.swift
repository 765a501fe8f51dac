import Determinism

/// A map of numbers that is its own inverse, as far as it is known.
struct Involution: Sendable {
  private var images: [UInt32] = []

  /// The image of a number; nil while it is not known.
  subscript(number: UInt32) -> UInt32? {
    let place = Int(number)
    return place < images.count && images[place] != .max ? images[place] : nil
  }

  /// All pairs that are known, each once, one number after the other.
  var pairs: [UInt32] {
    images.indices.flatMap { number in
      images[number] != .max && images[number] >= number ? [UInt32(number), images[number]] : []
    }
  }

  /// Notes that two numbers are each other's image.
  ///
  /// - Returns: Whether that agrees with all that is known.
  mutating func pair(_ one: UInt32, _ other: UInt32) -> Bool {
    let count = Int(max(one, other)) + 1
    if images.count < count { images += repeatElement(.max, count: count - images.count) }
    if images[Int(one)] == .max, images[Int(other)] == .max {
      (images[Int(one)], images[Int(other)]) = (other, one)
    }
    return images[Int(one)] == other && images[Int(other)] == one
  }
}

/// Two interchangeable members that change places, and what becomes of everything else by that.
struct Exchange: Sendable {
  let one: Int
  let other: Int
  var seats = Involution()
  var inputs = Involution()
  var told = Involution()
  var facts = Involution()

  init(_ one: Int, _ other: Int) { (self.one, self.other) = (one, other) }

  /// Where a member stands afterwards.
  func place(_ place: Int) -> Int {
    place == one ? other : place == other ? one : place
  }
}

/// The ways in which interchangeable members can stand, each come to by exchanges of neighbours.
struct Permutations: Sendable {
  /// One of them.
  struct Permutation: Sendable {
    /// Where each member stands.
    var places: [Int]
    /// The permutation that it is made of, and the exchange that makes it; of the first, which changes nothing, itself.
    var before = 0
    var exchange = 0
  }

  /// Who changes places, two at a time.
  private(set) var exchanges: [Exchange] = []
  /// All of them; each comes after the one that it is made of.
  private(set) var all: [Permutation]

  /// Every state is looked at in so many ways at most.
  static let most = 720

  /// - Parameters:
  ///   - groups: Members that can be exchanged within each group. Where there are too many ways, a group is taken for
  ///     several smaller ones.
  ///   - count: How many members there are.
  init(of groups: [NodeSet], among count: Int) {
    all = [Permutation(places: Array(0..<count))]
    for group in groups {
      let members = group.map { Int($0.index) }
      var first = exchanges.count
      for (member, next) in zip(members, members.dropFirst()) {
        // With one member more, it can stand at each place of the group.
        if all.count * (exchanges.count - first + 2) > Self.most {
          first = exchanges.count
          continue
        }
        exchanges.append(Exchange(member, next))
        for number in all.indices {
          var before = number
          for exchange in (first..<exchanges.count).reversed() {
            let places = all[before].places.map(exchanges[exchange].place)
            all.append(Permutation(places: places, before: before, exchange: exchange))
            before = all.count - 1
          }
        }
      }
    }
  }
}

/// What is known of members that can be exchanged.
struct Symmetry: Sendable {
  let permutations: Permutations
  var exchanges: [Exchange]
  /// What members have done that others have done in their place, too.
  var done = LookupTable<Fingerprint128, Bool>()
  /// Two members that are not interchangeable after all.
  var unlike: (String, String)?
  /// The images of members, with what waits for them.
  var images = LookupTable<UInt64, [UInt32]>()

  init(_ permutations: Permutations) {
    (self.permutations, exchanges) = (permutations, permutations.exchanges)
  }
}
