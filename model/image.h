// model/image.h — values as they lie in memory, for caches that only the program which wrote them reads.
//
// It is no format: a vector of plain structs is one copy, which is what makes a million edges load in a moment. So who
// stores an image also stores the build id and a checksum. A struct that holds containers names its fields:
//
//   static void Fields(auto& self, auto& image) { image(self.name, self.counts); }
#pragma once

#include <cstdint>
#include <cstring>
#include <ranges>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace csnake::model {

template <typename T>
concept IsPlainArray = std::ranges::contiguous_range<T> && std::is_trivially_copyable_v<std::ranges::range_value_t<T>>;

class ImageWriter {
 public:
  template <typename... T>
  void operator()(const T&... values) {
    (Put(values), ...);
  }
  std::string& bytes() { return bytes_; }

 private:
  void Append(const void* data, size_t size) { bytes_.append(static_cast<const char*>(data), size); }

  template <typename T>
  void Put(const T& value) {
    if constexpr (std::is_trivially_copyable_v<T>) {
      Append(&value, sizeof value);
    } else if constexpr (IsPlainArray<T>) {
      Put(value.size());
      Append(value.data(), value.size() * sizeof *value.data());
    } else if constexpr (requires { typename T::mapped_type; }) {
      Put(value.size());
      for (const auto& [key, mapped] : value) (*this)(key, mapped);
    } else if constexpr (std::ranges::range<T>) {
      Put(value.size());
      for (const auto& element : value) Put(element);
    } else {
      T::Fields(value, *this);
    }
  }

  std::string bytes_;
};

// Fills values that are empty. Beyond the end of the bytes it fills nothing, and is no longer good.
class ImageReader {
 public:
  explicit ImageReader(std::string_view bytes) : bytes_(bytes) {}

  template <typename... T>
  void operator()(T&... values) {
    (Take(values), ...);
  }
  // A number of elements that follow, each of at least so many bytes.
  size_t Count(size_t bytes_each = 1) {
    size_t count = 0;
    Take(count);
    good_ = good_ && count <= bytes_.size() / bytes_each;
    return good_ ? count : 0;
  }
  bool good() const { return good_; }
  bool IsAtEnd() const { return good_ && bytes_.empty(); }

 private:
  void Copy(void* to, size_t size) {
    good_ = good_ && size <= bytes_.size();
    if (!good_ || size == 0) return;
    std::memcpy(to, bytes_.data(), size);
    bytes_.remove_prefix(size);
  }

  template <typename T>
  void Take(T& value) {
    if constexpr (std::is_trivially_copyable_v<T>) {
      Copy(&value, sizeof value);
    } else if constexpr (IsPlainArray<T>) {
      value.resize(Count(sizeof *value.data()));
      Copy(value.data(), value.size() * sizeof *value.data());
    } else if constexpr (requires { typename T::key_type; }) {
      for (size_t left = Count(); left > 0; --left) TakeEntry(value);
    } else if constexpr (std::ranges::range<T>) {
      value.resize(Count());
      for (auto& element : value) Take(element);
    } else {
      T::Fields(value, *this);
    }
  }

  template <typename T>
  void TakeEntry(T& container) {
    typename T::key_type key{};
    Take(key);
    if constexpr (requires { typename T::mapped_type; })
      Take(container.try_emplace(container.end(), std::move(key))->second);
    else
      container.insert(container.end(), std::move(key));
  }

  std::string_view bytes_;
  bool good_ = true;
};

template <typename... T>
std::string ImageOf(const T&... values) {
  ImageWriter image;
  image(values...);
  return std::move(image.bytes());
}

// Whether the bytes were exactly these values.
template <typename... T>
bool FromImage(std::string_view bytes, T&... values) {
  ImageReader image(bytes);
  image(values...);
  return image.IsAtEnd();
}

}  // namespace csnake::model
